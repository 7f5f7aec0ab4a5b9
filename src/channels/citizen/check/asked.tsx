import { render } from 'preact-render-to-string'
import { Button } from '../../../platform/web/components/button/button.tsx'
import { SummaryList } from '../../../platform/web/components/summary-list/summary-list.tsx'
import { addressOf, type Bahasa, wordsIn } from '../../../platform/lib/words/words.ts'
import { KANTOR_DESA } from '../help/kantor-pages.tsx'
import type { TypedCheck } from './check.ts'

/** The question as the answer repeats it: the typed fields, and the place and date as they were understood. */
type Asked = Record<keyof TypedCheck | 'tempat' | 'lahir', string>

const SLOT = '\u{e001}'
const slot = (name: keyof Asked): string => SLOT + name + SLOT
const ENTITIES: Readonly<Record<string, string>> = { '&': '&amp;', '<': '&lt;', '"': '&quot;' }

/** By language: the HTML, with the name of a value at each odd place. Rendering it anew would take a tenth of a request. */
const templates = new Map<Bahasa, readonly string[]>()

/** Repeats the question, with a button that opens the form with the same answers to correct them. */
export function renderAsked(
  bahasa: Bahasa,
  isian: TypedCheck,
  tempat: string,
  tanggal_lahir: string,
): string {
  const template = templates.get(bahasa) ?? renderTemplate(bahasa).split(SLOT)
  templates.set(bahasa, template)
  const { kode_desa, nama_lengkap, hari, bulan, tahun } = isian
  const lahir = tanggal_lahir.split('-').map(Number).toReversed().join('-')
  const asked: Readonly<Record<string, string>> = {
    kode_desa,
    nama_lengkap,
    hari,
    bulan,
    tahun,
    tempat,
    lahir,
  }
  let html = ''
  for (const [at, part] of template.entries()) html += at % 2 === 0 ? part : escapeHtml(asked[part] ?? '')
  return html
}

function escapeHtml(text: string): string {
  return text.replace(/[&<"]/g, (sign) => ENTITIES[sign] ?? sign)
}

function renderTemplate(bahasa: Bahasa): string {
  const { cek, bantuan } = wordsIn(bahasa)
  const office = addressOf(bahasa, `${KANTOR_DESA}?wilayah=${slot('kode_desa')}`)
  const fields = ['kode_desa', 'nama_lengkap', 'hari', 'bulan', 'tahun'] as const
  return render(
    <>
      <SummaryList
        rows={[
          { key: cek.nama, value: slot('nama_lengkap') },
          { key: cek.lahir, value: slot('lahir') },
          {
            key: cek.desa,
            value: slot('tempat'),
            actions: [{ href: office, text: bantuan.kantorDesa.judul }],
          },
        ]}
      />
      <form method="post" action={addressOf(bahasa, '/cek')}>
        {fields.map((name) => (
          <input type="hidden" name={name} value={slot(name)} />
        ))}
        <input type="hidden" name="ulang" value="ya" />
        <Button classes="tombol-kedua">{cek.ulang}</Button>
      </form>
    </>,
  )
}
