/** Moves programs between the Workshop and files or links. */
import type { Program } from "../../../worker/messages/program.ts";
import { navigate } from "../../components/address.ts";
import { FileError } from "../../store/file-error.ts";
import type { Lab } from "../../store/lab.ts";
import type { PendingOpen } from "../../store/load-run.ts";
import { fitsLink, pack } from "../../store/link.ts";
import { loadReporting } from "../../store/lost-files.ts";
import { ABANDONED } from "../../store/rejection.ts";
import { isWorkshop, linkToWorkshop } from "../../store/routes.ts";
import { readProgram } from "../../store/workshop/program-files.ts";
import { isSameProgram } from "../../store/workshop/saved-programs.ts";
import { getWorkshop } from "../../store/workshop/workshop.ts";
import { save } from "../files/save.ts";
import { shareRun, shareScript } from "../files/share.ts";

/** Makes these files the user's program, and goes to the Workshop if it isn't open. A notice reports a bad file. */
export async function openProgram(
  lab: Lab,
  files: readonly File[],
  pending: PendingOpen,
): Promise<void> {
  try {
    const program = await readProgram(files);
    if (pending.hasLeft()) return lab.notifications.toast(ABANDONED.why, "wrong");
    if (!isWorkshop(lab.page.getState().route)) {
      navigate(linkToWorkshop());
      await lab.loader.open({ address: linkToWorkshop() });
    }
    const workshop = getWorkshop(lab);
    workshop.replace({ program, settings: workshop.store.getState().settings });
    lab.notifications.toast(`Opened ${program.main}. Your previous code is under “My code.”`);
  } catch (error) {
    const notice = error instanceof FileError ? error.message : "Couldn’t read these files.";
    lab.page.setState({ notice });
  }
}

/** Shares the code in the editor, together with the run on the canvas if that run is of this code. */
export function shareProgram(lab: Lab): void {
  const workshop = getWorkshop(lab);
  const { program, ran, challenge } = workshop.store.getState();
  if (isSameProgram(program, ran) && lab.playback.phase !== "failed") return shareRun(lab);
  const text = workshop.script();
  const link = pack(text).then((packed) => {
    if (fitsLink(text, packed)) return linkToWorkshop(challenge, packed);
    throw new Error("This program is too long for a link. Save its script instead.");
  });
  shareScript(lab, link, Promise.resolve({ text }));
}

/** Downloads a program's only file, or a ZIP archive if it has several. */
export async function downloadProgram(
  lab: Lab,
  { main, files }: Program,
  name: string,
): Promise<void> {
  if (Object.keys(files).length === 1) return save(main.replace(/^.*\//, ""), files[main]!);
  const { zip } = await loadReporting(
    lab.page,
    "Couldn’t create the archive.",
    () => import("./zip.ts"),
  );
  save(`${name}.zip`, zip(files));
}
