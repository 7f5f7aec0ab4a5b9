import assert from 'node:assert/strict'
import { test } from 'node:test'
import { readMarkdown } from './markdown.ts'

test('headings, paragraphs over several lines, pictures and tables', () => {
  const text = [
    '# Musyawarah **desa**',
    'Baris pertama',
    'dan kedua.',
    '',
    '![Halaman](../gambar/a.png)',
    '',
    '| Dari | Ke |',
    '| --- | --- |',
    '| `diajukan` | akhir |',
  ].join('\n')
  assert.deepEqual(readMarkdown(text), [
    { kind: 'heading', level: 1, parts: ['Musyawarah ', { kind: 'strong', parts: ['desa'] }] },
    { kind: 'text', parts: ['Baris pertama dan kedua.'] },
    { kind: 'image', alt: 'Halaman', src: '../gambar/a.png' },
    {
      kind: 'table',
      rows: [
        [['Dari'], ['Ke']],
        [[{ kind: 'code', text: 'diajukan' }], ['akhir']],
      ],
    },
  ])
})

test('a list keeps its numbers, its long items and the lists within', () => {
  const text = '1. **Cetak**\n   lalu potong.\n   - satu\n   - dua\n2. Serahkan.\n\nSesudahnya.'
  const item = (word: string) => [{ kind: 'text', parts: [word] }]
  assert.deepEqual(readMarkdown(text), [
    {
      kind: 'list',
      isNumbered: true,
      items: [
        [
          { kind: 'text', parts: [{ kind: 'strong', parts: ['Cetak'] }, ' lalu potong.'] },
          { kind: 'list', isNumbered: false, items: [item('satu'), item('dua')] },
        ],
        item('Serahkan.'),
      ],
    },
    { kind: 'text', parts: ['Sesudahnya.'] },
  ])
})

test('links and code within bold text; a lonely star stays', () => {
  assert.deepEqual(readMarkdown('**Buka [alur](usulan.md)** 3 * 4 `a*b*`'), [
    {
      kind: 'text',
      parts: [
        { kind: 'strong', parts: ['Buka ', { kind: 'link', href: 'usulan.md', parts: ['alur'] }] },
        ' 3 * 4 ',
        { kind: 'code', text: 'a*b*' },
      ],
    },
  ])
})

test('a code block keeps its lines and loses its fences; HTML and bare addresses stay text', () => {
  assert.deepEqual(readMarkdown('```sh\ncp a b\nls *\n```\n\nIsi <nama> & buka https://contoh.id'), [
    { kind: 'text', parts: [{ kind: 'code', text: 'cp a b' }] },
    { kind: 'text', parts: [{ kind: 'code', text: 'ls *' }] },
    { kind: 'text', parts: ['Isi <nama> & buka https://contoh.id'] },
  ])
})
