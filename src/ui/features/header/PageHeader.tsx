import { Moon, Sun, Contrast } from "lucide-react";
import { CHECK, GLOSSARY, linkTo, linkToSandbox } from "../../store/routes.ts";
import { useLab, usePage } from "../../components/lab-context.ts";
import { Button } from "../../components/Button.tsx";
import { LevelSwitch } from "../explain/LevelSwitch.tsx";
import styles from "./PageHeader.module.css";
import { Logo } from "./Logo.tsx";
import { nextTheme, themeName } from "./theme.ts";

const THEME_ICON = { auto: Contrast, light: Sun, dark: Moon } as const;

/** The header with site navigation for pages outside the lab, such as the home page and the glossary. */
export function PageHeader() {
  const lab = useLab();
  const theme = usePage((page) => page.theme);
  const place = usePage((page) => page.route);
  const Theme = THEME_ICON[theme];
  const links = [
    { href: "#/", label: "Lessons", here: place.type === "home" },
    { href: linkToSandbox(), label: "Sandbox", here: false },
    {
      href: linkTo(GLOSSARY, null),
      label: "Glossary",
      here: place.type === "glossary" && place.term === null,
    },
    {
      href: linkTo(CHECK, null),
      label: "Consistency checker",
      short: "Checker",
      here: place.type === "check",
    },
  ];
  return (
    <header className={styles.header}>
      <a className={styles.logo} href="#/" aria-label="Netsplit home">
        <Logo />
        <span>Netsplit</span>
      </a>
      <nav aria-label="Pages">
        {links.map(({ href, label, short, here }) => (
          <a key={href} href={href} aria-label={label} aria-current={here ? "page" : undefined}>
            <span className={styles.long}>{label}</span>
            <span className={styles.short}>{short ?? label}</span>
          </a>
        ))}
      </nav>
      <div className={styles.actions}>
        {place.type === "glossary" && <LevelSwitch />}
        <Button
          variant="plain"
          aria-label={`Theme: ${themeName(theme)}`}
          title={`Theme: ${themeName(theme)}`}
          onClick={() => lab.appearance.setTheme(nextTheme(theme))}
        >
          <Theme aria-hidden="true" />
        </Button>
      </div>
    </header>
  );
}
