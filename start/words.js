// The texts of start/, which index.html has in each language.

/** The text with this name, in the language of the page. */
export const say = (name, language = document.documentElement.lang) =>
  document.getElementById('welcome-words').content.querySelector(`.${name}[lang="${language}"]`).textContent;
