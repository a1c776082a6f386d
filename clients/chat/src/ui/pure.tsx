import { Component, type FunctionComponent } from "preact";

/**
 * Draws a component again only if a prop has changed. Lists with the same content are the same. What the component
 * reads elsewhere must be among its props, or in a view that it uses.
 */
export function pure<P extends object>(Inner: FunctionComponent<P>) {
  return class extends Component<P> {
    override shouldComponentUpdate(next: P): boolean {
      const keys = Object.keys({ ...next, ...this.props }) as (keyof P)[];
      return keys.some((key) => !isSame(next[key], this.props[key]));
    }

    override render() {
      return <Inner {...this.props} />;
    }
  };
}

function isSame(one: unknown, other: unknown): boolean {
  if (!Array.isArray(one) || !Array.isArray(other)) return Object.is(one, other);
  return one.length === other.length && one.every((entry, at) => Object.is(entry, other[at]));
}
