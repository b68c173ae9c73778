import { Aloud } from "./aloud.tsx";

/** The titles of a table's columns. `corner` is the title of the first one, for screen readers only. */
export function TableHead(props: { readonly corner?: string; readonly titles: readonly string[] }) {
  const corner = props.corner === undefined ? [] : [<Aloud key="corner">{props.corner}</Aloud>];
  return (
    <thead>
      <tr>
        {[...corner, ...props.titles].map((title, column) => (
          <th key={column} scope="col">
            {title}
          </th>
        ))}
      </tr>
    </thead>
  );
}
