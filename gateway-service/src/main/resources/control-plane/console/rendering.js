let renderConsole = null;
let pending = false;

export function onRender(callback) {
  renderConsole = callback;
}

/** Renders before the next frame, once for any number of requests. A hidden tab has no frames, so it does not poll. */
export function requestRender() {
  if (!pending) {
    pending = true;
    requestAnimationFrame(() => {
      pending = false;
      renderConsole();
    });
  }
}
