/** Runs before the page is drawn, so that a chosen theme does not flash. */
const chosen = localStorage.getItem("hedgerow:theme");
if (chosen === "dark" || chosen === "light") {
    document.documentElement.dataset.theme = chosen;
}
