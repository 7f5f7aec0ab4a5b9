import type { FastifyInstance } from 'fastify'
import { Type } from 'typebox'
import { KEPERLUAN_ORANG } from '../../../platform/audit/keperluan.ts'
import { addPage } from '../../../platform/http/add-page.ts'
import { say } from '../../../platform/lib/language.ts'
import { Problem } from '../../../platform/lib/problem.ts'
import { familyHref } from '../../../core/penduduk/keluarga/family-href.ts'
import { Uuid } from '../../../core/perkara/fields.ts'
import { Sections } from '../../../core/perkara/sections.tsx'
import { PERAN_CARI } from '../../../core/petugas/petugas.ts'
import { getFamily, recordOpened } from '../../../records/individu/public.ts'
import { lookDtsenSheet, readDtsenRecords } from '../../../benefits/penyerahan/dtsen/read-dtsen.ts'
import type { OfficeDeps } from '../frame/office.ts'
import { askPurpose } from './person-page.tsx'
import { findNoKkBulk } from '../../../core/penduduk/keluarga/keluarga-store.ts'
import { todayOf } from '../../../core/periode/local-day.ts'

/** GET /petugas/keluarga/:keluarga_id/dtsen: the family's variables for DTSEN, to type or print. It has no protected person. */
export function addDtsenPage(scope: FastifyInstance, deps: OfficeDeps): void {
  addPage(scope, deps, {
    path: '/petugas/keluarga/:keluarga_id/dtsen',
    peran: PERAN_CARI,
    params: Type.Object({ keluarga_id: Uuid }),
    query: Type.Object({ keperluan: Type.Optional(Type.Enum([...KEPERLUAN_ORANG])) }),
    isIndonesian: true,
    async show(act, { params, query: { keperluan } }) {
      const { keluarga_id, members, person, hasHidden } = await getFamily(act, params.keluarga_id)
      const shown = members.filter(({ isSealed }) => !isSealed)
      if (person.isSealed || !shown[0]) throw new Problem('individu.tidak_ada')
      if (!keperluan) return askPurpose()
      await recordOpened(act, shown, keperluan)
      const cards = await findNoKkBulk(
        act,
        shown.map(({ individu_id }) => individu_id),
      )
      const people = shown.map(({ individu_id, fakta, hubungan_keluarga }) => ({
        fakta,
        hubungan_keluarga,
        keluarga_id,
        no_kk: cards.get(individu_id) ?? null,
        kode_desa: fakta.kode_desa,
        hasPlace: true,
        family: 1,
      }))
      const all = await readDtsenRecords(act, people, todayOf(act))
      // as on the map, no position leads to a house with a protected person
      const isHidden = hasHidden || shown.length < members.length
      const records = all.map((one) => (isHidden ? { ...one, home: { ...one.home, titik: null } } : one))
      const title = say('dtsen.judul', { nama: shown[0].fakta.nama_lengkap })
      const body = (
        <>
          <a
            class="screen"
            href={familyHref(params.keluarga_id, keperluan)}
          >{`‹ ${say('kolom.keluarga')}`}</a>
          <h1>{title}</h1>
          <p class="dim">{say('dtsen.petunjuk')}</p>
          <Sections sections={lookDtsenSheet(act, records)} />
        </>
      )
      return { title, body }
    },
  })
}
