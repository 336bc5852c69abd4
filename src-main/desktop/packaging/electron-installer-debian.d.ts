/** Declarations for the parts of this package that the app uses. The package has no types of its own. */
declare module 'electron-installer-debian' {
  export class Installer {
    constructor(given: object);
    get contentFunctions(): string[];
    readonly stagingDir: string;
    readonly options: { readonly packagePaths?: readonly string[]; depends: readonly string[] };
    generateDefaults(): Promise<object>;
    generateOptions(): void;
    createStagingDir(): Promise<void>;
    createContents(): Promise<void>;
    createPackage(): Promise<void>;
    movePackage(): Promise<void>;
  }
}
