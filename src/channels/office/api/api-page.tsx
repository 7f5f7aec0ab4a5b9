import type { VNode } from 'preact'
import { say } from '../../../platform/lib/language.ts'
import { Page, type PageContext } from '../../../platform/web/page.tsx'
import { OPENAPI_FILE, REFERENCE_PAGE } from './reference-page.tsx'

/** The operations that other systems use, by the key that they need. Each has the name of its description. */
export const USUAL_OPERATIONS = {
  mitra: {
    izin: 'GET /mitra/izin',
    daftar_baru: 'GET /mitra/penerima',
    daftar: 'GET /mitra/penerima/daftar.{bentuk}',
    sidik: 'GET /mitra/penerima/{berkas_id}/sidik',
    pembayaran: 'POST /mitra/pembayaran',
    cari: 'POST /registry/sync/search',
    cari_nanti: 'POST /registry/search',
    langganan: 'POST /registry/subscribe',
    berhenti: 'POST /registry/unsubscribe',
    status: 'POST /registry/sync/txn/status',
    status_nanti: 'POST /registry/txn/status',
  },
  petugas: {
    impor: 'POST /impor/usulan',
    impor_status: 'GET /impor/{impor_id}',
    impor_beda: 'GET /impor/{impor_id}/beda',
    usulan: 'GET /api/v1/usulan',
    kasus: 'GET /api/v1/perkara/{perkara_id}',
    jumlah: 'GET /api/v1/bnba',
    nama: 'GET /api/v1/bnba/nama',
    cocokkan: 'POST /petugas/bnba/cocokkan',
    indikator: 'GET /api/v1/indikator',
  },
} as const

/** How another system begins: a first call, its key, and the usual operations. `origin`: this site's address. */
export function ApiPage({ context, origin }: { context: PageContext; origin: string }): VNode {
  const withKey = 'curl -H "Authorization: Bearer $KEY"'
  return (
    <Page context={context} judul={say('api.judul')}>
      <h1 class="govuk-heading-l">{say('api.judul')}</h1>
      <p class="govuk-body">{say('api.pertama')}</p>
      <Command name="pertama" text={`curl ${origin}/angka/indikator/indonesia/json`} />
      <h2 class="govuk-heading-m">{say('api.mitra')}</h2>
      <p class="govuk-body">{say('api.mitra.kunci')}</p>
      <Command name="mitra" text={`${withKey} \\\n  ${origin}/mitra/izin`} />
      <Operations list={USUAL_OPERATIONS.mitra} />
      <h2 class="govuk-heading-m">{say('api.petugas')}</h2>
      <p class="govuk-body">{say('api.petugas.kunci')}</p>
      <Command name="petugas" text={`${withKey} \\\n  ${origin}/api/v1/usulan`} />
      <Operations list={USUAL_OPERATIONS.petugas} />
      <h2 class="govuk-heading-m">{say('api.lengkap')}</h2>
      <p class="govuk-body">{say('api.petunjuk')}</p>
      <ul class="govuk-list">
        <li>
          <a class="govuk-link tautan-besar" href={REFERENCE_PAGE}>
            {say('api.rujukan')}
          </a>
        </li>
        <li>
          <a class="govuk-link tautan-besar" href={OPENAPI_FILE}>
            OpenAPI 3.1
          </a>
        </li>
      </ul>
    </Page>
  )
}

function Command({ name, text }: { name: string; text: string }): VNode {
  return (
    <div class="gulir govuk-body" tabIndex={0} role="region" aria-label={say(`api.contoh.${name}`)}>
      <pre>
        <code>{text}</code>
      </pre>
    </div>
  )
}

function Operations({ list }: { list: Readonly<Record<string, string>> }): VNode {
  return (
    <ul class="govuk-list">
      {Object.entries(list).map(([name, operation]) => (
        <li>
          <code>
            {operation.split(/(?<=\w\/)/).map((part) => (
              <>
                {part}
                <wbr />
              </>
            ))}
          </code>{' '}
          {say(`api.operasi.${name}`)}
        </li>
      ))}
    </ul>
  )
}
