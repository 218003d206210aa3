import { runProgram } from "../program.ts";

/** Runs the CLI in this process and captures its output. */
export async function netsplit(...argv: readonly string[]) {
  let stdout = "";
  let stderr = "";
  const code = await runProgram(argv, {
    stdout: (text) => void (stdout += text),
    stderr: (text) => void (stderr += text),
  });
  return { code, stdout, stderr };
}

/** Runs a command with `--json` and returns the document. */
export async function netsplitJson<Json>(...argv: readonly string[]): Promise<Json> {
  const { stdout, stderr } = await netsplit(...argv, "--json");
  if (stdout === "") throw new Error(stderr);
  return JSON.parse(stdout) as Json;
}

/** Runs a command that must exit with code 2 and print nothing but one error line. Returns the message. */
export async function netsplitError(...argv: readonly string[]): Promise<string> {
  const result = await netsplit(...argv);
  const message = /^netsplit: (.+)\n$/.exec(result.stderr)?.[1];
  if (result.code !== 2 || result.stdout !== "" || message === undefined)
    throw new Error(`expected one error line and exit code 2, got ${JSON.stringify(result)}`);
  return message;
}
