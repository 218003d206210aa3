/** Draws what lies behind a design's nodes: regions, racks, and the labels of replication links. */
import { componentOfNode, labelOf, settingsOf } from "../../../sandbox/design/design.ts";
import { boxAround, centerOf, distanceToBox, placeBox, type Box } from "../geometry.ts";
import { Pen } from "../kit/pen.ts";
import { pointOn } from "../link-paths.ts";
import { RACK_HEADER, shortLabel } from "./blocks.ts";
import type { Picture } from "./picture.ts";
import { regionPalette } from "./tiles.ts";

/** Returns a box's size before scaling, with its corner at the origin. */
function unscaled({ width, height }: Box, scale: number): Box {
  return { x: 0, y: 0, width: width / scale, height: height / scale };
}

export function drawRegions(pen: Pen, { regions, layout: { scale } }: Picture): void {
  const { palette } = pen;
  for (const { box } of regions)
    pen.rect(box, 16 * scale, {
      fill: regionPalette(palette).paper,
      stroke: palette.hairline,
      width: 1.2,
    });
}

/** Draws the text of the regions and the racks. It goes on top of the links, which it interrupts. */
export function drawCards(pen: Pen, picture: Picture): void {
  const { palette } = pen;
  const { regions, figures, layout, arrangement } = picture;
  const { scale } = layout;
  const inRegion = new Pen(pen.ctx, regionPalette(palette));
  for (const { component, box } of regions) {
    const { width, height } = unscaled(box, scale);
    const isEmpty = !figures.some(({ region }) => region === component.name);
    inRegion.at(box, scale, () => {
      const style = { color: palette.ink2, max: width - 20, plate: true };
      inRegion.text(labelOf(component), 12, 15, { ...style, align: "left" });
      if (isEmpty)
        inRegion.text("Drag components here", width / 2, height / 2 + 9, {
          weight: 500,
          color: palette.ink2,
        });
    });
    pen.plates.push(...inRegion.plates.splice(0).map((plate) => placeBox(plate, box, scale)));
  }
  for (const { component, card, ends } of figures) {
    const name = shortLabel(component, arrangement.level.detail);
    if (name !== labelOf(component))
      for (const { solid } of ends) pen.sign(solid, labelOf(component));
    if (!card) continue;
    const box = unscaled(card, scale);
    pen.at(card, scale, () => {
      pen.rect(box, 8, { fill: pen.tint(palette.tone.crashed, 0.22) });
      pen.rect({ ...box, y: RACK_HEADER, height: box.height - RACK_HEADER }, 7, {
        fill: palette.surface,
      });
      pen.path(`M0 ${RACK_HEADER} L${box.width} ${RACK_HEADER}`, { stroke: palette.edge });
      pen.rect(box, 8, { stroke: palette.edge });
      pen.text(name, 9, RACK_HEADER / 2 + 1, { size: 14, weight: 700, align: "left" });
    });
    pen.plates.push(card);
  }
}

/** Says how each SQL database replicates. The label stays within the replicas' own block, so it can't cross a region's outline. */
export function drawReplicationLabels(pen: Pen, picture: Picture): void {
  const { figures, links, layout, arrangement } = picture;
  if (arrangement.turned || layout.scale < 1) return;
  for (const { component, ends, extent, region } of figures) {
    if (component.kind !== "sql" || ends.length < 2) continue;
    const own = links.find(
      ({ wire, path: { pair } }) =>
        !wire &&
        componentOfNode(pair.a) === component.name &&
        ends.filter(({ ids }) => ids.includes(pair.a) || ids.includes(pair.b)).length === 2,
    );
    if (!own) continue;
    const text = settingsOf(component, "sql").replication;
    const style = { weight: 500, color: pen.palette.ink2, plate: true };
    const width = pen.measure(text, style) + 8;
    const apex = pointOn(own.path, 0.5);
    const y = ends[1]!.box.y - 6;
    const box = boxAround(
      { x: Math.min(apex.x + 14, extent.x + extent.width - width / 2), y },
      width,
      16,
    );
    if (distanceToBox(box, extent) > 0) continue;
    const palette = region === null ? pen.palette : regionPalette(pen.palette);
    new Pen(pen.ctx, palette).text(text, centerOf(box).x, y, style);
    pen.plates.push(box);
  }
}
