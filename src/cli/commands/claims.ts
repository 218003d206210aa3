import { examples, type DefineCommand } from "../command.ts";

const DESCRIPTION = `Check the claims in a script's comments, such as:

  #= 1.4s n1 [x Oslo]
  #try at 1s crash n1 => c1 RETURNS read: fail`;

export const defineClaims: DefineCommand = (command, { print }) =>
  command
    .summary("check the claims in a script's comments")
    .description(DESCRIPTION)
    .argument("<files...>", "script files")
    .addHelpText("after", examples("claims run.txt", "claims runs/*.txt --json"))
    .action(async (files: readonly string[], options: { readonly json?: boolean }) => {
      const { claimsCommand } = await import("../claims.ts");
      print(await claimsCommand(files), options);
    });
