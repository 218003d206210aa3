import type { Lab } from "../../store/lab.ts";

/** The `beforeinstallprompt` event. TypeScript's DOM library omits it because not every browser supports it. */
interface InstallOffer extends Event {
  prompt(): Promise<unknown>;
}

let offer: InstallOffer | null = null;

/** Saves the browser's install prompt so that it can be shown when the user asks for it. */
export function watchInstall(lab: Lab): void {
  window.addEventListener("beforeinstallprompt", (event) => {
    // Stop the browser from showing its own install banner on top of the lesson.
    event.preventDefault();
    offer = event as InstallOffer;
    lab.page.setState({ installable: true });
  });
  window.addEventListener("appinstalled", () => withdraw(lab));
}

/** Shows the browser's install prompt. Each saved prompt can be used only once. */
export async function install(lab: Lab): Promise<void> {
  const taken = offer;
  withdraw(lab);
  await taken?.prompt();
}

function withdraw(lab: Lab): void {
  offer = null;
  lab.page.setState({ installable: false });
}
