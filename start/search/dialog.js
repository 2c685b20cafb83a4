// The search dialog: a combobox with a list of results. The focus stays in the field, and `aria-activedescendant` names the selected result.

import { loadSearch } from './load.js';
import { create, renderResult } from './results.js';

/** @import { Site } from './results.js' */

const LIST_ID = 'site-search-results';

export class SearchDialog {
  /** @type {Search | undefined} Undefined until the index has loaded. */
  #search;
  #selected = 0;
  /** Whether Enter was pressed before the index had loaded. */
  #isEnterPending = false;
  #context;
  #config;

  /**
   * Creates the dialog in the page's current language. It removes itself when it closes.
   * @param {SearchConfig} config
   * @param {Site} site
   */
  constructor(config, site) {
    const language = document.documentElement.lang;
    const { labels } = config.languages[language];
    this.#config = config;
    this.#context = { labels, site, language };
    this.field = create('input', {
      role: 'combobox', 'aria-label': labels.title, 'aria-controls': LIST_ID, 'aria-autocomplete': 'list', 'aria-expanded': 'false',
      placeholder: labels.placeholder, autocomplete: 'off', autocapitalize: 'off', spellcheck: 'false', enterkeyhint: 'go',
    });
    this.list = create('div', { id: LIST_ID, role: 'listbox', 'aria-label': labels.title, tabindex: '-1', hidden: '' });
    this.status = create('p', { role: 'status' });
    this.retry = create('button', { type: 'button', class: 'site-search-retry', hidden: '' }, labels.retry);
    const close = create('button', { type: 'button', 'aria-label': labels.close }, '×');
    this.element = create('dialog', { class: 'site-search', 'aria-label': labels.title },
      create('div', { class: 'site-search-field' }, this.field, close), this.status, this.retry, this.list);
    close.addEventListener('click', () => this.element.close());
    this.#listen();
  }

  /** @param {string} query The initial query. It is selected, so that typing replaces it. */
  open(query) {
    document.body.append(this.element);
    this.element.showModal();
    this.field.value = query;
    this.field.select();
    void this.#load();
  }

  #listen() {
    const { element, field, list, retry } = this;
    // The app has shortcuts on the window.
    for (const type of ['keydown', 'paste']) element.addEventListener(type, (event) => event.stopPropagation());
    element.addEventListener('close', () => element.remove());
    // The backdrop belongs to the dialog. A text selection that starts in the field may also end with a click on it.
    let isBackdropPressed = false;
    element.addEventListener('mousedown', ({ target }) => { isBackdropPressed = target === element; });
    element.addEventListener('click', ({ target }) => isBackdropPressed && target === element && element.close());
    field.addEventListener('input', () => {
      this.#isEnterPending = false;
      this.#update();
    });
    field.addEventListener('keydown', (event) => this.#handleKey(event));
    retry.addEventListener('click', () => {
      field.focus();
      void this.#load();
    });
    list.addEventListener('mousemove', ({ target }) => {
      const index = [...list.children].findIndex((option) => option.contains(/** @type {Node} */ (target)));
      if (index >= 0) this.#select(index);
    });
    list.addEventListener('click', (event) => {
      const isFollowed = /** @type {Element} */ (event.target).closest('[href]') && !(event.ctrlKey || event.metaKey || event.shiftKey);
      // A link to a term on the open glossary page doesn't unload the page.
      if (isFollowed) element.close();
      else field.focus();
    });
  }

  async #load() {
    const { labels, language } = this.#context;
    this.retry.hidden = true;
    this.#say(labels.loading);
    try {
      this.#search = await loadSearch(this.#config, language);
    } catch {
      this.#say(labels.failed);
      this.retry.hidden = false;
      this.#isEnterPending = false;
      return;
    }
    this.#update();
    if (this.#isEnterPending && this.element.open) this.#follow();
  }

  /**
   * @param {string} text
   * @param {boolean} [isVisible] Whether the text is also for sighted users.
   */
  #say(text, isVisible = true) {
    this.status.textContent = text;
    this.status.classList.toggle('visually-hidden', !isVisible);
  }

  #update() {
    if (!this.#search) return;
    const { labels } = this.#context;
    const query = this.field.value.trim();
    const options = this.#search(query).map((result, i) => Object.assign(renderResult(result, this.#context), { id: `${LIST_ID}-${i}` }));
    this.list.replaceChildren(...options);
    this.list.hidden = options.length === 0;
    this.list.scrollTop = 0;
    this.field.setAttribute('aria-expanded', String(options.length > 0));
    this.#select(0);
    if (options.length > 0) this.#say(labels.found.replace('{n}', String(options.length)), false);
    else this.#say(query ? labels.none : labels.hint);
  }

  /** @param {number} index */
  #select(index) {
    const options = [...this.list.children];
    this.#selected = index;
    options.forEach((option, i) => option.setAttribute('aria-selected', String(i === index)));
    if (options[index]) this.field.setAttribute('aria-activedescendant', options[index].id);
    else this.field.removeAttribute('aria-activedescendant');
  }

  #follow() {
    /** @type {HTMLElement | undefined} */ (this.list.children[this.#selected])?.click();
  }

  /** @param {KeyboardEvent} event */
  #handleKey(event) {
    if (event.isComposing) return;
    const { children } = this.list;
    if (event.key === 'Enter') {
      // Otherwise the key would also press the button that gets the focus back.
      event.preventDefault();
      this.#isEnterPending = !this.#search;
      if (this.retry.hidden) this.#follow();
      else void this.#load();
    } else if (/^Arrow(Up|Down)$/.test(event.key) && children.length > 0) {
      event.preventDefault();
      this.#select((this.#selected + (event.key === 'ArrowUp' ? children.length - 1 : 1)) % children.length);
      children[this.#selected].scrollIntoView({ block: 'nearest' });
    }
  }
}
