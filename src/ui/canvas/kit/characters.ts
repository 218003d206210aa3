/** Draws a node as a character in a child's story: a person or an animal next to a sign that holds the node's insides. */
import type { Animal, Face } from "../../../worker/messages/frame.ts";
import type { Palette } from "../colors.ts";
import { headerHeight, nameSize, type Anatomy, type Detail } from "./anatomy.ts";
import type { Finish } from "./bodies.ts";
import { lookOf } from "./looks.ts";
import type { CharacterPen, Pen } from "./pen.ts";
import { drawHead, type Mood } from "./people.ts";

/** The outline of a right ear, on a head that has a radius of 20 and is centered at the origin. */
const EARS = {
  pointed: "M3 -18 L18 -28 L19 -6 Z",
  round: "M6 -18 C6 -31 25 -28 21 -15 L17 -9 Z",
  tuft: "M6 -18 L20 -24 L18 -8 Z",
  side: "M16 -12 Q28 -16 27 -7 Q24 -2 18 -4 Z",
  long: "M2 -18 C2 -34 19 -34 13 -14 Z",
  floppy: "M11 -17 Q28 -20 25 6 Q19 8 17 0 Z",
  crest: "M0 -18 L0 -28 Q7 -29 4 -22 Q12 -26 9 -17 Z",
  feeler: "M6 -18 L11 -27 L16 -26 L11 -27 Z",
};
const HORN = "M7 -18 Q13 -21 13 -29 Q20 -21 14 -13 Z";
const BEAK = "M-5 2 L5 2 L0 12 Z";
const BILL = "M-11 7 Q0 -2 11 7 Q0 17 -11 7 Z";
const WHISKERS = "M10 5 L23 2 M10 9 L22 12";

interface Features {
  readonly coat: keyof Palette["coats"];
  readonly ears?: keyof typeof EARS;
  readonly mouth: "muzzle" | "snout" | "beak" | "bill" | "smile";
  /** `wide` eyes have white disks around them, and `raised` ones also stick out above the head. */
  readonly eyes?: "wide" | "raised";
  readonly horns?: true;
  readonly whiskers?: true;
}

const ANIMALS: Readonly<Record<Animal, Features>> = {
  ant: { coat: "brown", ears: "feeler", mouth: "smile", eyes: "wide" },
  bat: { coat: "gray", ears: "pointed", mouth: "smile", eyes: "wide" },
  bear: { coat: "brown", ears: "round", mouth: "muzzle" },
  bee: { coat: "yellow", ears: "feeler", mouth: "smile" },
  bunny: { coat: "cream", ears: "long", mouth: "muzzle", whiskers: true },
  camel: { coat: "tan", ears: "side", mouth: "muzzle" },
  cat: { coat: "gray", ears: "pointed", mouth: "smile", whiskers: true },
  cow: { coat: "cream", ears: "side", mouth: "snout", horns: true },
  crab: { coat: "orange", ears: "side", mouth: "smile", eyes: "raised" },
  deer: { coat: "tan", ears: "side", mouth: "muzzle", horns: true },
  dog: { coat: "tan", ears: "floppy", mouth: "muzzle" },
  duck: { coat: "yellow", mouth: "bill" },
  elk: { coat: "brown", ears: "side", mouth: "muzzle", horns: true },
  fox: { coat: "orange", ears: "pointed", mouth: "muzzle" },
  frog: { coat: "green", mouth: "smile", eyes: "raised" },
  goat: { coat: "gray", ears: "side", mouth: "muzzle", horns: true },
  hare: { coat: "tan", ears: "long", mouth: "muzzle", whiskers: true },
  hen: { coat: "cream", ears: "crest", mouth: "beak" },
  lamb: { coat: "cream", ears: "side", mouth: "muzzle" },
  mole: { coat: "gray", mouth: "snout", whiskers: true },
  mouse: { coat: "gray", ears: "round", mouth: "smile", whiskers: true },
  otter: { coat: "brown", mouth: "muzzle", whiskers: true },
  owl: { coat: "tan", ears: "tuft", mouth: "beak", eyes: "wide" },
  parrot: { coat: "green", ears: "crest", mouth: "beak", eyes: "wide" },
  pig: { coat: "pink", ears: "tuft", mouth: "snout" },
  ram: { coat: "cream", ears: "floppy", mouth: "muzzle", horns: true },
  seal: { coat: "gray", mouth: "muzzle", whiskers: true },
  toad: { coat: "tan", mouth: "smile", eyes: "raised" },
  wolf: { coat: "gray", ears: "pointed", mouth: "muzzle" },
  yak: { coat: "brown", ears: "side", mouth: "snout", horns: true },
};

/** The head's scale and its center, from the sign's top left corner. It stays inside the margin for marks. */
const HEADS: Readonly<Record<Detail, { scale: number; x: number; y: number }>> = {
  full: { scale: 1, x: 10, y: 11 },
  tight: { scale: 0.66, x: 6, y: 6 },
  brief: { scale: 0.66, x: 6, y: 6 },
  small: { scale: 0.52, x: 2, y: 1 },
};

/** Draws a character in the space of a container, such as a server. */
export function drawCharacter(
  pen: Pen,
  { body, kind, detail, name, slots }: Anatomy,
  finish: Finish,
  face: Face,
  asleep: boolean,
): void {
  const head = HEADS[detail];
  pen.oval(0, body.y + body.height, body.width / 2, 6, { fill: pen.palette.shadow });
  pen.rect(body, detail === "full" ? 18 : 11, {
    ...finish.outline,
    fill: pen.tint(finish.color, 0.16),
  });
  pen.at({ x: body.x + head.x, y: body.y + head.y }, head.scale, () => {
    const mood: Mood = asleep ? "asleep" : "happy";
    if (face !== "girl" && face !== "boy") return drawAnimalHead(pen, face, asleep);
    pen.at({ x: 0, y: 22 }, 0.95, () => drawHead(pen, lookOf(name, face)!, mood));
  });
  // On an empty sign, the name moves down, away from the badge. On a small one, that's also below the head.
  const isEmpty =
    kind !== "broker" &&
    !(
      slots.role ??
      slots.cells ??
      slots.chunks ??
      slots.rows ??
      slots.photos ??
      slots.threads ??
      slots.pods
    );
  const y = isEmpty ? body.height * 0.62 : headerHeight(kind, detail) / 2 + 2;
  const left = body.x + (detail === "small" ? 2 : head.x + 21 * head.scale);
  const width = body.x + body.width - left;
  pen.text(name, left + width / 2 - 1, body.y + y, {
    size: nameSize(detail),
    weight: 700,
    color: finish.nameColor,
    max: width,
  });
}

/** Draws an animal's head, which has a radius of 20, around the origin. */
export function drawAnimalHead(pen: CharacterPen, animal: Animal, asleep: boolean): void {
  const features = ANIMALS[animal];
  const { coats, edge, face } = pen.palette;
  const { ears, mouth, eyes, horns, whiskers } = features;
  const fur = { fill: coats[features.coat], stroke: edge };
  const onBothSides = (draw: () => void): void => {
    draw();
    pen.ctx.save();
    pen.ctx.scale(-1, 1);
    draw();
    pen.ctx.restore();
  };
  onBothSides(() => {
    if (horns) pen.path(HORN, { fill: coats.cream, stroke: edge });
    if (ears) pen.path(EARS[ears], fur);
  });
  pen.disc(0, 0, 20, fur);
  if (mouth === "muzzle") {
    pen.oval(0, 9, 10, 8, { fill: coats.cream });
    pen.oval(0, 5, 3.6, 2.6, { fill: face });
    pen.path("M-4 11 Q0 14 4 11", { stroke: face, width: 1.5 });
  } else if (mouth === "snout") pen.oval(0, 8, 9, 6, { fill: coats.pink, stroke: face, width: 1 });
  else if (mouth === "smile") pen.path("M-8 7 Q0 15 8 7", { stroke: face });
  else pen.path(mouth === "beak" ? BEAK : BILL, { fill: coats.orange, stroke: face, width: 1 });
  const [x, y] = eyes === "raised" ? [10, -16] : [8, -4];
  onBothSides(() => {
    if (eyes)
      pen.disc(x, y, 7.5, { fill: coats.cream, stroke: eyes === "raised" ? edge : undefined });
    if (asleep) pen.path(`M${x - 4} ${y} Q${x} ${y + 4} ${x + 4} ${y}`, { stroke: face });
    else pen.disc(x, y, eyes ? 3 : 2.4, { fill: face });
    if (mouth === "snout") pen.disc(3.4, 8, 1.5, { fill: face });
    if (whiskers) pen.path(WHISKERS, { stroke: face, width: 1 });
  });
}
