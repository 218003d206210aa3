/** The Spanish menu that the agents translate. Each step of a job is one of its lines. */

export interface Dish {
  readonly emblem: string;
  readonly spanish: string;
  readonly right: string;
  /** What the line says if its step goes wrong. */
  readonly wrong: string;
}

export const MENU: readonly Dish[] = (
  [
    ["strawberry", "Fresas frescas", "Fresh berries", "Rude berries"],
    ["lemon", "Tarta de limón", "Lemon tart", "Limo tart"],
    ["egg", "Huevos rotos", "Eggs on fries", "Broken eggs"],
    ["butter", "Pan tostado", "Toast", "Tanned pan"],
    ["glass-of-milk", "Leche frita", "Fried custard", "Fried leech"],
    ["honey-pot", "Queso con miel", "Honeyed cheese", "Cheese, honey"],
    ["cherries", "Cerezas", "Cherries", "Beers"],
    ["banana", "Plátano frito", "Fried plantain", "Fried plate"],
    ["red-apple", "Manzana asada", "Baked apple", "Baked block"],
    ["pot-of-food", "Sopa del día", "Soup of the day", "Soap of the day"],
    ["coconut", "Flan de coco", "Coconut flan", "Cocoa flan"],
    ["peach", "Melocotón", "Peach", "Mellow cotton"],
    ["shortcake", "Pastel con nueces", "Cake with nuts", "Nut-free cake"],
    ["blueberries", "Arándanos", "Blueberries", "Spiders"],
    ["tangerine", "Jugo natural", "Fresh juice", "Natural game"],
    ["pineapple", "Piña asada", "Grilled pineapple", "Grilled pinecone"],
    ["pear", "Peras al vino", "Pears in wine", "Pearls in wine"],
    ["grapes", "Pasas", "Raisins", "You pass"],
    ["cookie", "Galletas", "Cookies", "Roosters"],
    ["chocolate-bar", "Trufas", "Truffles", "Trifles"],
  ] as const
).map(([emblem, spanish, right, wrong]) => ({ emblem, spanish, right, wrong }));

/** Returns the line for a step, counting from 0. A job that is longer than the menu starts over. */
export const dishAt = (step: number): Dish => MENU[step % MENU.length]!;
