/** Collects the files to ship in one folder. The CLI and the desktop app use the same build. */
import { cpSync, mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import path from 'node:path';
import { removeFolder } from '../../runtime/busy-files.ts';

interface Manifest {
  readonly name: string;
  readonly productName: string;
  readonly version: string;
  readonly description: string;
  readonly license: string;
  readonly type: string;
  readonly main: string;
  readonly bin: Readonly<Record<string, string>>;
  readonly engines: Readonly<Record<string, string>>;
  readonly dependencies: Readonly<Record<string, string>>;
}

/** This dependency is not bundled, because it is compiled for each platform. */
const NATIVE = 'better-sqlite3';
/**
 * The files not to ship. `.built-from` and the compile cache are specific to this machine, the packaging resources are only
 * needed to build packages, and only the repository's README shows the animation.
 */
const LEFT_OUT = new Set([
  'out/.built-from',
  'out/main/.cache',
  'resources/packaging',
  'resources/docs/images/election.gif',
]);

/** Empties `folder` and fills it from a finished build. */
export function stagePackageFiles(root: string, folder: string): void {
  removeFolder(folder);
  mkdirSync(folder, { recursive: true });
  for (const name of ['out', 'resources', 'LICENSE'])
    cpSync(path.join(root, name), path.join(folder, name), {
      recursive: true,
      filter: (file) => !LEFT_OUT.has(path.relative(root, file).replaceAll('\\', '/')),
    });
  const given = JSON.parse(readFileSync(path.join(root, 'package.json'), 'utf8')) as Manifest;
  const { name, productName, version, description, license, type, main, bin } = given;
  const manifest = {
    name,
    productName,
    version,
    description,
    license,
    type,
    main,
    bin,
    desktopName: `${name}.desktop`,
    ...repositoryField(process.env),
    engines: given.engines,
    dependencies: { [NATIVE]: given.dependencies[NATIVE] },
  };
  writeFileSync(path.join(folder, 'package.json'), `${JSON.stringify(manifest, undefined, 2)}\n`);
  writeFileSync(path.join(folder, 'README.md'), readme(productName));
}

/** npm accepts a package with provenance only if `repository` names the repository whose workflow publishes it. */
function repositoryField(environment: NodeJS.ProcessEnv): { repository?: { type: 'git'; url: string } } {
  const { GITHUB_SERVER_URL: server, GITHUB_REPOSITORY: name } = environment;
  return server && name ? { repository: { type: 'git', url: `git+${server}/${name}.git` } } : {};
}

function readme(productName: string): string {
  return `# ${productName}

Runs, records and replays real consensus clusters, and injects faults into them.

    quorum-lab serve                     # the window, in a browser on this machine
    quorum-lab run leader-crash --json   # a scenario on real processes
    quorum-lab --help
`;
}
