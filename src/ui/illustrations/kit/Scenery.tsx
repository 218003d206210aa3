import { memo, useId, type ReactNode, type SVGProps } from "react";
import { SCENERY } from "./colors.ts";

/** A texture: the size of its tile, the shapes on one tile, and their color. */
type Texture = readonly [width: number, height: number, path: string, ink: string];

const DARK = "light-dark(#5a3c1416, #0000002e)";
const LIGHT = "light-dark(#ffffff8c, #ffffff0d)";
const cloud = (at: string) =>
  `M${at}a11 11 0 0 1 3-22 19 19 0 0 1 36-6 14 14 0 0 1 20 8 10 10 0 0 1 1 20z`;
const scatter = (shape: string) =>
  ["14 22", "88 12", "52 58", "121 73", "23 93"].map((at) => `M${at}${shape}`).join("");
const CLOUDS: Texture = [610, 900, ["28 62", "236 44", "452 92"].map(cloud).join(""), LIGHT];

const TEXTURES: Readonly<Record<string, Texture>> = {
  [SCENERY.sky]: CLOUDS,
  [SCENERY.dawn]: CLOUDS,
  [SCENERY.night]: [157, 113, scatter("l1 3 3 1-3 1-1 3-1-3-3-1 3-1z"), "light-dark(#fffa, #fff3)"],
  [SCENERY.grass]: [
    143,
    104,
    scatter("l-3-7 4 4 1-7 2 7 4-4-3 7z"),
    "light-dark(#3c7a2429, #ffffff12)",
  ],
  [SCENERY.water]: [143, 104, scatter("q5 3 9-2 4 5 9 2-4 6-9 1-5 5-9-1"), LIGHT],
  [SCENERY.sand]: [137, 101, scatter("a2 1.4 0 1 0 .1 0m7 4a1 1 0 1 0 .1 0"), DARK],
  [SCENERY.wall]: [44, 40, "M0 0h22v40H0z", "light-dark(#ffffff29, #ffffff04)"],
  [SCENERY.wood]: [150, 44, "M0 21h150v1H0zm0 22h150v1H0zM40 0h1v21h-1zm75 22h1v21h-1z", DARK],
  [SCENERY.stone]: [
    64,
    52,
    "M0 25h64v1H0zm0 26h64v1H0zM16 0h1v25h-1zm32 26h1v25h-1z",
    "light-dark(#ffffff70, #00000024)",
  ],
};

/**
 * A large area of scenery, such as the sky, a wall, or a floor. It takes the attributes of a `rect`. Most `SCENERY`
 * colors get a faint texture and light from above, and any other fill stays plain. It skips the renders of a picture
 * that is playing, as long as its attributes stay the same.
 */
export const Scenery = memo(function Scenery({
  fill,
  ...box
}: SVGProps<SVGRectElement> & { readonly fill: string }): ReactNode {
  const id = useId();
  const texture = TEXTURES[fill];
  if (!texture) return <rect {...box} style={{ fill }} />;
  const [width, height, path, ink] = texture;
  const isSky = texture === CLOUDS || fill === SCENERY.night;
  const shadow = fill === SCENERY.dawn ? "#ff6a5a" : isSky ? "#2f86e0" : "#b98a4a";
  const deep = `color-mix(in srgb, ${fill} 84%, light-dark(${shadow}, black))`;
  const pale = `color-mix(in srgb, ${fill} 70%, light-dark(white, ${fill}))`;
  return (
    <>
      <linearGradient id={id} x2={0} y2={1}>
        <stop style={{ stopColor: isSky ? deep : pale }} />
        <stop offset={0.5} style={{ stopColor: fill }} />
        <stop offset={1} style={{ stopColor: isSky ? pale : deep }} />
      </linearGradient>
      <pattern
        id={`${id}t`}
        x={box.x}
        y={box.y}
        width={width}
        height={height}
        patternUnits="userSpaceOnUse"
      >
        <path d={path} stroke="none" style={{ fill: ink }} />
      </pattern>
      <rect {...box} fill={`url(#${id})`} />
      <rect {...box} fill={`url(#${id}t)`} />
    </>
  );
});
