/** Reads the types of the `--json` output, and their doc comments, with the TypeScript compiler. */
import { createRequire } from 'node:module';
import path from 'node:path';
import type ts from 'typescript';
import { readCommentedIds, type DocumentedValue } from './commented-ids.ts';

/** Everything that a JSON value can be. The objects of a union are merged into one. */
export interface Shape {
  /** Such as `number`, `null` or a quoted id. */
  readonly scalars: readonly string[];
  readonly item?: Shape;
  readonly object?: ObjectShape;
}

export interface ObjectShape {
  /** Undefined if the type has no name of its own. */
  readonly name: string | undefined;
  readonly fields: Field[];
}

export interface Field {
  /** `ANY_NAME` for an index signature. */
  readonly name: string;
  readonly isOptional: boolean;
  readonly doc: string;
  readonly shape: Shape;
  /** The ids that have a comment of their own. */
  readonly values: readonly DocumentedValue[];
  /** Identifies a field that several types inherit. */
  readonly declaration: ts.Declaration | undefined;
}

export const ANY_NAME = '*';

const ROOT = path.resolve(import.meta.dirname, '../../..');
const OUTPUTS_FILE = path.join(ROOT, 'src-main/cli/json/json-outputs.ts');
let outputs: readonly Field[] | undefined;

/** Returns one field for each key of `JsonOutputs`. The first call takes several seconds. */
export function readJsonOutputs(): readonly Field[] {
  return (outputs ??= new ShapeReader().readOutputs());
}

class ShapeReader {
  // Loaded here, because the tests of all other generated tables do not need the compiler.
  readonly #ts = createRequire(import.meta.url)('typescript') as typeof ts;
  readonly #program: ts.Program;
  readonly #checker: ts.TypeChecker;
  readonly #objects = new Map<ts.Type, ObjectShape>();

  constructor() {
    const { config } = this.#ts.readConfigFile(path.join(ROOT, 'tsconfig.json'), this.#ts.sys.readFile);
    const { options } = this.#ts.convertCompilerOptionsFromJson(config.compilerOptions, ROOT);
    this.#program = this.#ts.createProgram([OUTPUTS_FILE], options);
    this.#checker = this.#program.getTypeChecker();
  }

  readOutputs(): Field[] {
    const node = this.#program.getSourceFile(OUTPUTS_FILE)?.statements.find(this.#ts.isInterfaceDeclaration);
    if (node === undefined) throw new Error(`${OUTPUTS_FILE} has no interface.`);
    return this.#readFields([this.#checker.getTypeAtLocation(node)]);
  }

  /** Reads the union of the types. */
  #readShape(types: readonly ts.Type[]): Shape {
    const { TypeFlags } = this.#ts;
    const members = [...new Set(types.flatMap(listMembers))].filter(
      ({ flags }) => !(flags & (TypeFlags.Undefined | TypeFlags.Never)),
    );
    const lists = members.filter((type) => this.#checker.isArrayLikeType(type));
    const objects = members.filter(
      (type) => !lists.includes(type) && type.flags & (TypeFlags.Object | TypeFlags.Intersection),
    );
    const scalars = members
      .filter((type) => !lists.includes(type) && !objects.includes(type))
      .map((type) =>
        type.flags & TypeFlags.StringLike && !type.isLiteral() ? 'string' : this.#checker.typeToString(type),
      );
    const items = lists.flatMap((list) => list.getNumberIndexType() ?? []);
    const whole = objects.length === 1 ? objects[0] : types[0] && this.#checker.getNonNullableType(types[0]);
    return {
      scalars: [...new Set(scalars)].sort(),
      ...(lists.length > 0 && { item: this.#readShape(items) }),
      ...(whole && objects.length > 0 && { object: this.#readObject(whole, objects) }),
    };
  }

  #readObject(whole: ts.Type, variants: readonly ts.Type[]): ObjectShape {
    const known = this.#objects.get(whole);
    if (known !== undefined) return known;
    // An alias with type arguments, such as `Readonly<…>`, does not name the object.
    const symbol = whole.aliasTypeArguments ? undefined : (whole.aliasSymbol ?? whole.symbol);
    const object: ObjectShape = {
      name: symbol?.name.startsWith('__') ? undefined : symbol?.name,
      fields: [],
    };
    this.#objects.set(whole, object);
    object.fields.push(...this.#readFields(variants));
    return object;
  }

  #readFields(variants: readonly ts.Type[]): Field[] {
    const properties = Map.groupBy(
      variants.flatMap((variant) => variant.getProperties().toSorted(compareDeclarations)),
      ({ name }) => name,
    );
    const named = [...properties].map(([name, symbols]) => this.#readField(name, symbols, variants.length));
    const indexed = variants
      .flatMap((variant) => this.#checker.getIndexInfosOfType(variant))
      .map(({ type, declaration }): Field => {
        const [comment] = declaration ? this.#ts.getJSDocCommentsAndTags(declaration) : [];
        const doc = this.#ts.getTextOfJSDocComment(comment?.comment) ?? '';
        return {
          name: ANY_NAME,
          isOptional: false,
          doc,
          shape: this.#readShape([type]),
          values: [],
          declaration: undefined,
        };
      });
    return [...named, ...indexed];
  }

  /** @param symbols The field in each of the variants that have it. */
  #readField(name: string, symbols: readonly ts.Symbol[], variantCount: number): Field {
    const types = symbols.map((symbol) => this.#checker.getTypeOfSymbol(symbol));
    const declaration = symbols[0]?.declarations?.[0];
    const cases = symbols.map((symbol) => ({
      ids: listMembers(this.#checker.getTypeOfSymbol(symbol)).flatMap((id) =>
        id.isStringLiteral() ? id.value : [],
      ),
      doc: this.#ts.displayPartsToString(symbol.getDocumentationComment(this.#checker)),
    }));
    const docs = new Set(cases.map(({ doc }) => doc));
    // If the field tells the variants apart, each of its comments describes the ids of one variant.
    const isTag =
      docs.size > 1 &&
      cases.length === variantCount &&
      cases.every(({ ids, doc }) => ids.length > 0 && doc !== '');
    const canBeUndefined = types
      .flatMap(listMembers)
      .some(({ flags }) => flags & this.#ts.TypeFlags.Undefined);
    return {
      name,
      isOptional: symbols.length < variantCount || canBeUndefined,
      doc: isTag ? '' : [...docs].join(' ').trim(),
      values: isTag ? cases : this.#readValues(declaration),
      shape: this.#readShape(types),
      declaration,
    };
  }

  /** Reads the comments on the ids of a field whose type is an alias of a union, or of `(typeof IDS)[number]`. */
  #readValues(field: ts.Declaration | undefined): DocumentedValue[] {
    const type = field && this.#ts.isPropertySignature(field) ? field.type : undefined;
    const alias =
      type && this.#ts.isTypeReferenceNode(type) ? this.#findDeclaration(type.typeName) : undefined;
    if (alias === undefined || !this.#ts.isTypeAliasDeclaration(alias)) return [];
    const array = /^\(typeof (\w+)\)\[number\]$/.exec(alias.type.getText())?.[1];
    const list = array
      ? this.#checker.resolveName(array, alias, this.#ts.SymbolFlags.Value, false)?.valueDeclaration
      : alias;
    return readCommentedIds(list?.getText() ?? '');
  }

  #findDeclaration(name: ts.Node): ts.Declaration | undefined {
    const symbol = this.#checker.getSymbolAtLocation(name);
    const isImported = symbol && symbol.flags & this.#ts.SymbolFlags.Alias;
    return (isImported ? this.#checker.getAliasedSymbol(symbol) : symbol)?.declarations?.[0];
  }
}

function listMembers(type: ts.Type): readonly ts.Type[] {
  return type.isUnion() ? type.types : [type];
}

/** Puts the fields of the largest interface first, and those of one interface in the order of the source. */
function compareDeclarations(first: ts.Symbol, second: ts.Symbol): number {
  const [a, b] = [first.declarations?.[0], second.declarations?.[0]];
  if (a === undefined || b === undefined) return 0;
  return b.parent.getWidth() - a.parent.getWidth() || a.pos - b.pos;
}
