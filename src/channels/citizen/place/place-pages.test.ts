import assert from 'node:assert/strict'
import { after, test } from 'node:test'
import { createSampleApp } from '../../../../test/support/citizen/citizen-app.ts'

const app = createSampleApp()
after(() => app.close())

const search = async (payload: string) =>
  (
    await app.inject({
      ...{ method: 'POST', url: '/cek/desa', payload },
      headers: { 'content-type': 'application/x-www-form-urlencoded' },
    })
  ).body
const labelsOf = (body: string) =>
  [...body.matchAll(/<label class="govuk-label govuk-radios__label"[^>]*>(.*?)<\/label>/g)].map(
    ([, label = '']) => label.replace(/<[^>]+>/g, ''),
  )

test('regions are in the order of the alphabet', async () => {
  for (const url of [
    '/cek?wilayah=indonesia',
    '/cek?wilayah=32',
    '/cek?wilayah=3201',
    '/cek?wilayah=320101',
  ]) {
    const { body } = await app.inject(url)
    const names = [...body.matchAll(/<option value="\d+"[^>]*>([^<]+)</g)].map(([, name = '']) => name)
    assert.ok(names.length > 5, url)
    assert.deepEqual(
      names,
      names.toSorted((a, b) => a.localeCompare(b, 'id')),
      url,
    )
  }
})

test('the label of a village says where it is, so that a screen reader tells equal names apart', async () => {
  const labels = labelsOf(await search('cari=sukamaju'))
  assert.equal(labels.length, 20)
  assert.equal(new Set(labels).size, 20)
  assert.match(
    labels[0] ?? '',
    /^Sukamaju, .*Kabupaten Bogor, Jawa Barat$/,
    'the office of Bogor runs this service',
  )
})

test('what was typed stays in the field, and a chosen region comes first', async () => {
  const far = await search('cari=kota+batu&di=18')
  assert.match(far, /name="cari"[^>]*value="kota batu"/)
  assert.match(far, /name="di" value="18"/)
  assert.match(labelsOf(far)[0] ?? '', /Lampung$/)
  assert.match(await search('cari=kotabatuu'), /Mungkin salah satu ini/)
  assert.match(await search('cari=xyzxyz'), /value="xyzxyz"/)
})
