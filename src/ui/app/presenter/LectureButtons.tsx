import { BookOpen, Lightbulb, Maximize, Minimize2, Pencil, QrCode, Square } from "lucide-react";
import { Button } from "../../components/Button.tsx";

const ICONS = {
  Explanation: BookOpen,
  Spotlight: Lightbulb,
  "Blank screen": Square,
  "QR code": QrCode,
  "Edit caption": Pencil,
  "Full screen": Maximize,
  "Exit presentation": Minimize2,
};

/** One of the lecturer's controls. Only a toggle has `on`. */
export type LectureControl = readonly [
  label: keyof typeof ICONS,
  key: string,
  act: () => void,
  on?: boolean,
];

/** Shows a button for each of the lecturer's controls. */
export function LectureButtons({ controls }: { readonly controls: readonly LectureControl[] }) {
  return controls.map(([label, key, onPress, on]) => {
    const Icon = ICONS[label];
    return (
      <Button
        key={label}
        variant="plain"
        shortcut={key}
        {...(on !== undefined && { pressed: on })}
        onClick={onPress}
      >
        <Icon aria-hidden="true" />
        {label}
      </Button>
    );
  });
}
