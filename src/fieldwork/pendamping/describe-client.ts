import { findDangers } from '../../core/bahaya/find-dangers.ts'
import type { Need } from '../../core/form/need-question.ts'
import { isSecret, type ProtectionWish } from '../../core/form/protection-question.ts'
import { nameHead } from '../../core/penduduk/anggota/name-head.ts'
import { readAnggota } from '../../core/penduduk/anggota/read-anggota.ts'
import { type IndividuFakta, NOT_ASKED } from '../../core/penduduk/individu.ts'
import { tickedKriteria } from '../../core/penduduk/keluarga/keluarga.ts'
import { describeCover, type UsulIndividu, writeForm } from '../../intake/usulan/public.ts'

/** What a companion's file states about a family. */
export interface StatedClient extends ProtectionWish {
  klien: Parameters<typeof writeForm>[0] & Pick<IndividuFakta, 'kode_desa'>
  /** She heads the family. */
  isHead?: boolean
  catatan?: string
  /** The others in the family, one on each line: "Siti, 8 tahun, anak". */
  anggota?: string
  /** How the client wants to be met. It seals nobody. */
  needs?: readonly Need[]
}

/** The proposal that the citizens' form would make of the same answers. `today` is YYYY-MM-DD. */
export function describeClient(perkara_id: string, stated: StatedClient, today: string): UsulIndividu {
  const { catatan = '', anggota = '', nama_pilihan = null } = stated
  const { no_kk = null, nama_ibu_kandung = null, ...klien } = stated.klien
  // only the message is searched for danger, so lines about the family that state one go with it
  const pesan = [catatan, findDangers(anggota).length > 0 ? anggota : ''].join('\n').trim()
  const kepala = stated.isHead ? { kepala: 'sendiri' } : {}
  return {
    perkara_id,
    kanal: 'web',
    pengusul: 'diri',
    sumber_usulan: 'pendamping',
    kenal: 'tidak',
    jenis_usulan: 'masuk_dtks',
    program: null,
    no_kk,
    bukti: [],
    kriteria: tickedKriteria([]),
    jalur: isSecret(stated) ? 'khusus' : 'langsung',
    fakta: { ...NOT_ASKED, ...klien, nama_ibu_kandung, nama_pilihan },
    ...describeCover(stated),
    ...nameHead(readAnggota(anggota, today), kepala, today),
    needs: stated.needs,
    ...(pesan && { pesan }),
    pernyataan: writeForm(stated.klien, {}, anggota ? { keadaan: { keadaan: '', anggota } } : {}),
  }
}
