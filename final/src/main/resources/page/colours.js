/** How many colours there are in style/colours.css. */
const PALETTE = 10;

/** The class of style/colours.css that a colour has. */
export function colourClass(colour) {
  return colour === undefined ? 'shard-none' : `shard-${colour % PALETTE}`;
}
