// @ts-check
// An open menu of the header lies over the page, so it closes when the reader turns to something else.
for (const menu of document.querySelector('.kepala')?.querySelectorAll('details') ?? []) {
  for (const type of ['click', 'focusin'])
    addEventListener(type, (event) => {
      if (!event.composedPath().includes(menu)) menu.open = false
    })
  menu.addEventListener('keydown', ({ key }) => {
    if (key !== 'Escape') return
    menu.open = false
    menu.querySelector('summary')?.focus()
  })
}
