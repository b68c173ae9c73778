import { queryHelp, queryOf, termsOf } from "../../../shared/trace/search/query.ts";
import { useLab } from "../../base/store.ts";
import styles from "./search-help.module.css";
import { scopeOf } from "../../base/session/searching.ts";

/** Below the search field: what is wrong with the query, or the terms that can come next. */
export function SearchHelp() {
  const problem = useLab((state) => queryOf(termsOf(state.search), scopeOf(state)).problem);
  const isBetweenTerms = useLab(({ search }) => /(^|[\s:])$/.test(search));
  if (problem !== null) return <output className={styles["help"]}>{problem}</output>;
  if (!isBetweenTerms) return null;
  return (
    <div className={styles["help"]}>
      <dl>
        {queryHelp.map(([example, about]) => (
          <div key={example}>
            <dt>{example}</dt>
            <dd>{about}</dd>
          </div>
        ))}
      </dl>
      <p>
        Plain words work too, and a minus excludes a term. “past:selected” fills in the number of the selected
        event.
      </p>
    </div>
  );
}
