/** The list of the site's files, which the build writes and the offline cache works from. */

export const SITE_FILES = "files.json";

export interface SiteFiles {
  /** Changes whenever any file does. */
  readonly version: string;
  /**
   * Every file that the site needs offline: its path below the site's root, its size on the network in bytes, and the
   * files that it can't run without. All of the lists below refer to files by their index in this one.
   */
  readonly files: readonly (readonly [path: string, bytes: number, ...imports: number[]])[];
  /** Each lesson's text and then its scenarios in order of use, by lesson ID. */
  readonly lessons: Readonly<Record<string, readonly number[]>>;
  /** The parts that a lesson loads on demand, most urgent first. */
  readonly lessonParts: readonly number[];
}

/** Returns the paths of the given files and of everything that they import. */
export function withImports({ files }: SiteFiles, roots: readonly number[]): string[] {
  const found = new Set(roots);
  for (const index of found) {
    const [, , ...imports] = files[index]!;
    for (const next of imports) found.add(next);
  }
  return [...found].map((index) => files[index]![0]);
}

/** Returns the indexes of the files with these paths. Unknown paths are left out. */
export function indexesOf({ files }: SiteFiles, paths: ReadonlySet<string>): number[] {
  return files.flatMap(([path], index) => (paths.has(path) ? [index] : []));
}

/** Returns the total size of the files with these paths, in bytes on the network. */
export function sizeOf({ files }: SiteFiles, paths: ReadonlySet<string>): number {
  return files.reduce((sum, [path, bytes]) => sum + (paths.has(path) ? bytes : 0), 0);
}

/** Returns the paths in a new release that take the place of an older release's `paths`, with their imports. */
export function successors(site: SiteFiles, paths: Iterable<string>): string[] {
  const had = new Set([...paths].map(withoutHash));
  const names = site.files.map(([path]) => withoutHash(path));
  const imported = new Set(site.files.flatMap(([, , ...imports]) => imports));
  // Many shared chunks have the same name, such as `view.js`. Their importers bring in the right ones.
  const isAmbiguous = (name: string, index: number): boolean =>
    imported.has(index) && names.indexOf(name) !== names.lastIndexOf(name);
  return withImports(
    site,
    names.flatMap((name, index) => (had.has(name) && !isAmbiguous(name, index) ? [index] : [])),
  );
}

/** Returns whether a file's name has a hash of its contents, so that it never changes. */
export function isHashed(path: string): boolean {
  return path.startsWith("assets/");
}

/** Returns whether a cached copy of a file is as good as the server's. An emblem's name stands for one picture. */
export function neverChanges(path: string): boolean {
  return isHashed(path) || path.startsWith("emblems/");
}

function withoutHash(path: string): string {
  return isHashed(path) ? path.replace(/-[\w-]{8}(?=\.\w+$)/, "") : path;
}
