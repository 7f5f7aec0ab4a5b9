import { draftLayout } from '../../../src/core/table/draft-layout.ts'
import { keepOfficeLayout, listOfficeLayouts } from '../../../src/core/table/office-layout.ts'
import { getFileStore } from '../../../src/platform/audit/act.ts'
import type { Prepare } from './occasion.ts'
import { act } from '../regency.ts'

const MAPPED = { headings: ['Nomer Penduduk', 'Jeneng'], columns: [{ as: 'nik' }, { as: 'nama_lengkap' }] }

const kept: Prepare = ({ regency }) =>
  act(regency, 'rina', async (own) => {
    await keepOfficeLayout(own, 'usulan', MAPPED)
    const [first] = await listOfficeLayouts(own)
    return { susunan_id: first?.susunan_id ?? '', nama_susunan: 'Daftar kader' }
  })

/** For the acts on an office's layouts, as the village's clerk takes them. */
export const LAYOUT_INPUTS: Readonly<Record<string, Prepare>> = {
  takeSusunan: async ({ regency }) => ({
    berkas_susunan: await getFileStore(regency.setara).put(
      Buffer.from(JSON.stringify(draftLayout('usulan', MAPPED))),
      'expires',
    ),
  }),
  nameSusunan: kept,
  forgetSusunan: kept,
}
