/** Lets the compiler check that a schema and a declared type describe the same data. */

/** Records which fields are optional, because assignability ignores an optional field that one side lacks. */
type Shape<T> = T extends readonly (infer Item)[]
  ? Shape<Item>[]
  : T extends object
    ? {
        [Field in keyof T as string extends Field ? never : Field]-?: [
          undefined extends T[Field] ? 'optional' : 'required',
          Shape<Exclude<T[Field], undefined>>,
        ];
      }
    : T;

/** `unknown` if both types have the same fields with the same values, and otherwise `never`. */
export type IfSameShape<One, Other> = [Shape<One>, Shape<Other>] extends [Shape<Other>, Shape<One>]
  ? unknown
  : never;
