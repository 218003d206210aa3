import header from "../../features/header/Header.module.css";
import { ThemeButton } from "../../features/header/Header.tsx";
import { Logo } from "../../features/header/Logo.tsx";
import { ShareButton } from "../../features/header/ShareButton.tsx";
import { LadderButton } from "../../features/workshop/Ladder.tsx";
import { MyCodeButton } from "../../features/workshop/MyCodeButton.tsx";
import { shareProgram } from "../../features/workshop/program-io.ts";
import { useChallenge } from "../../features/workshop/use-workshop.ts";
import sandbox from "../sandbox/SandboxLayout.module.css";
import { usePageTitle } from "../use-page-title.ts";

export function WorkshopHeader({ phone }: { readonly phone: boolean }) {
  const challenge = useChallenge();
  usePageTitle(challenge?.title);
  return (
    <header className={`${header.header} ${sandbox.header}`}>
      <a className={header.logo} href="#/" aria-label="Netsplit home" title="All lessons">
        <Logo />
      </a>
      <div className={sandbox.titles}>
        <h1 className={header.title}>Workshop</h1>
        <p>{challenge?.title ?? "Free play"}</p>
      </div>
      <LadderButton />
      <MyCodeButton />
      <ShareButton phone={phone} share={shareProgram} />
      {!phone && <ThemeButton />}
    </header>
  );
}
