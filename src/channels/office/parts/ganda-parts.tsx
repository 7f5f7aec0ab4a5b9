import type { ComponentChildren, VNode } from 'preact'
import { readPage } from '../../../platform/http/page-number.ts'
import { textOf } from '../../../platform/lib/words/words.ts'
import { hasOutage } from '../../../platform/db/outage.ts'
import { bahasaShown, say } from '../../../platform/lib/language.ts'
import { listKabkota } from '../../../core/wilayah/scope.ts'
import { DaftarLintas } from '../../../records/ganda/lintas-pages.tsx'
import { listTugasLintas, PERAN_LINTAS } from '../../../records/ganda/lintas-tasks.ts'
import { FILTERS, listPasangan } from '../../../records/ganda/list-pasangan.ts'
import { PERAN_CARI } from '../../../core/petugas/petugas.ts'
import { CariForm } from '../../../records/ganda/search/search-pages.tsx'
import { PERAN_TELAAH } from '../../../records/ganda/telaah.ts'
import { DaftarPasangan } from '../../../records/ganda/telaah-pages.tsx'
import { contentIn } from '../frame/in-language.tsx'
import type { OfficeDeps } from '../frame/office.ts'
import type { Part } from './part.ts'

/** The form that searches for a person. */
export function cariPart({ wilayah }: OfficeDeps): Part {
  return {
    name: 'cari',
    mayOpen: ({ actor }) => PERAN_CARI.includes(actor.peran),
    lead: 'work',
    hasOwnRoute: true,
    async show({ actor }) {
      const isian = { nama: '', lahir: '', wilayah: '', tempat: '' }
      return {
        title: say('gabungan.orang'),
        hint: say('gabungan.orang.petunjuk'),
        body: (
          <div class="plain-page in-line">
            <CariForm isian={isian} kabkota={listKabkota(actor, wilayah)} />
          </div>
        ),
      }
    },
  }
}

/** The pairs of records in the officer's region that may be one person. */
export function telaahPart({ wilayah }: OfficeDeps): Part {
  return {
    name: 'telaah',
    mayOpen: ({ actor }) => PERAN_TELAAH.some((peran) => peran === actor.peran),
    lead: 'work',
    hasOwnRoute: true,
    async show(act, query) {
      const saringan = FILTERS.find((one) => one === query['saringan']) ?? 'terbuka'
      const halaman = readPage(query['halaman'])
      const found = await listPasangan(act, saringan, halaman)
      const namaDesa = (kode: string): string => wilayah.nama(kode)
      const list = (
        <DaftarPasangan {...found} saringan={saringan} halaman={halaman} now={act.now} namaDesa={namaDesa} />
      )
      return { title: say('gabungan.ganda'), body: inIndonesian(list) }
    },
  }
}

/** People who may be recorded in another regency as well. */
export function lintasPart({ wilayah }: OfficeDeps): Part {
  return {
    name: 'lintas',
    mayOpen: ({ actor }) => PERAN_LINTAS.some((peran) => peran === actor.peran),
    hasOwnRoute: true,
    async show(act, query) {
      // It needs other regencies' workers, and the parts beside it don't.
      if (hasOutage(act.tx))
        return { title: say('menu.lintas'), hint: textOf(bahasaShown(), 'masalah.gangguan.pesan') }
      const halaman = readPage(query['halaman'])
      const found = await listTugasLintas(act, halaman)
      const namaWilayah = (kode: string): string => wilayah.nama(kode)
      const list = <DaftarLintas {...found} halaman={halaman} now={act.now} namaWilayah={namaWilayah} />
      return { title: say('menu.lintas'), body: inIndonesian(list) }
    },
  }
}

function inIndonesian(content: ComponentChildren): VNode {
  if (bahasaShown() === 'id') return <div class="plain-page">{content}</div>
  return <div class="plain-page" {...contentIn('id', content)} />
}
