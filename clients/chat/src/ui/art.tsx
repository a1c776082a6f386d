/** The crowd next to the sign-in form: one yellow shape for you, a few for others. Decoration. */

const CELL = 48;
const [COLUMNS, ROWS] = [44, 34];

const SHAPES: readonly string[] = [
  "a20 20 0 1 1 0 40a20 20 0 1 1 0-40z", // a circle
  "a20 20 0 0 1 20 20v20h-40v-20a20 20 0 0 1 20-20z",
  "h10a10 10 0 0 1 10 10v20a10 10 0 0 1-10 10h-20a10 10 0 0 1-10-10v-20a10 10 0 0 1 10-10z",
  "a20 20 0 0 1 20 20v20h-20a20 20 0 0 1-20-20v-20z",
];

/** Always the same crowd, thinner towards the form. */
function crowd(): string {
  let seed = 7;
  const random = () => (seed = (seed * 48_271) % 2_147_483_647) / 2_147_483_647;
  let path = "";
  for (let row = 0; row < ROWS; row += 1) {
    for (let column = 1; column < COLUMNS; column += 1) {
      const shape = SHAPES[Math.floor(random() * SHAPES.length)];
      if (random() < column / 7 && !isTaken(column, row)) path += at(column, row, shape);
    }
  }
  return path;
}

const at = (column: number, row: number, shape = "") => `M${column * CELL + 24} ${row * CELL + 4}${shape}`;

const PEOPLE = [
  { name: "you", column: 1, row: 8, shape: 3 },
  { name: "b", column: 6, row: 5, shape: 2 },
  { name: "c", column: 7, row: 5, shape: 3 },
  { name: "d", column: 5, row: 8, shape: 1 },
] as const;

function isTaken(column: number, row: number): boolean {
  return PEOPLE.some((person) => person.column === column && person.row === row);
}

const CROWD = crowd();

export function Art() {
  return (
    <svg class="art" aria-hidden="true">
      <g>
        <path d={CROWD} />
        {PEOPLE.map(({ name, column, row, shape }) => (
          <path key={name} class={name} d={at(column, row, SHAPES[shape])} />
        ))}
      </g>
    </svg>
  );
}
