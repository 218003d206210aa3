/** A host: a network namespace with one cable to the switch, and the programs that run in it. */
import { execFileSync, spawn } from "node:child_process";
import { chmodSync, mkdirSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { createInterface } from "node:readline";

/** Runs a program to its end and gives what it printed. @throws if its exit code is not 0 */
export function run(program: string, ...args: string[]): string {
  return execFileSync(program, args, { encoding: "utf8", stdio: "pipe", timeout: 120_000 });
}

/** The version of an installed Debian package without Debian's own additions: “7.0.15”. */
export function releaseOf(name: string): string {
  const version = run("dpkg-query", "--show", "--showformat=${Version}", name);
  return /^(?:\d+:)?([\d.]+)/.exec(version)?.[1] ?? version;
}

export class Host {
  /** For its configuration and data. It is in memory, and goes with the sandbox. */
  readonly folder: string;
  /** The last lines that its programs have printed, to explain a failure. */
  readonly lastLines: string[] = [];

  constructor(
    readonly name: string,
    readonly address: string,
  ) {
    this.folder = `/run/hosts/${name}`;
    mkdirSync(this.folder, { recursive: true });
    // Some servers refuse to run as root.
    chmodSync(this.folder, 0o777);
  }

  /** Writes a file into its folder, and gives the path. */
  write(file: string, lines: readonly string[]): string {
    const path = join(this.folder, file);
    writeFileSync(path, `${lines.join("\n")}\n`);
    return path;
  }

  /** Starts a program that keeps running. `onLine` gets each line that it prints. */
  start(
    command: readonly string[],
    { env, onLine }: { env?: Record<string, string>; onLine?: (line: string) => void } = {},
  ): number {
    const child = spawn("ip", ["netns", "exec", this.name, ...command], {
      cwd: this.folder,
      env: { ...process.env, HOME: this.folder, ...env },
      stdio: ["ignore", "pipe", "pipe"],
    });
    for (const input of [child.stdout, child.stderr])
      createInterface({ input }).on("line", (line) => {
        if (this.lastLines.push(line) > 20) this.lastLines.shift();
        onLine?.(line);
      });
    return child.pid!;
  }
}
