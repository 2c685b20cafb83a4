/**
 * Returns the first element that matches a selector, which must exist.
 * @param {string} selector
 * @param {ParentNode} [parent]
 * @returns {HTMLElement}
 */
export const element = (selector, parent = document) => /** @type {HTMLElement} */ (parent.querySelector(selector));

/**
 * Returns the course's link to a lesson, if the course has that lesson.
 * @param {string | null} name
 * @returns {HTMLElement | null}
 */
export const courseLink = (name) => document.querySelector(`a[data-lesson="${CSS.escape(name ?? '')}"]`);
