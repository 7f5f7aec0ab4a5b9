import type { Erased } from './erase-individu.ts'
import { formatErasedFiles } from '../../../core/table/erase/erased-files.ts'
import { ERASURE } from './columns.ts'
import { KEPT_DAYS } from '../../../intake/pertolongan/pertolongan.ts'

const NAME_SEARCH: Readonly<Record<Erased['nameSearch'], string>> = {
  done: 'Nama, NIK, dan teleponnya dihapus dari notulen, alasan petugas, aduan, sanggahan, dan catatan kasus keluarganya.',
  shared:
    'NIK dan teleponnya dihapus dari notulen, alasan petugas, aduan, sanggahan, dan catatan kasus keluarganya. Namanya di sana tetap, kecuali di samping nomor itu: tetangga atau petugas ada yang bernama sama.',
  unknown:
    'Namanya sudah tidak diketahui, jadi tidak bisa dicari lagi dalam notulen, alasan petugas, aduan, sanggahan, dan catatan kasus keluarganya.',
}

/** What an erasure did, what stays, and what expires when: lines for the operator. */
export function formatErased({ kunci, files, elsewhere, isWaiting, nameSearch }: Erased): string[] {
  const expiring = Object.values(ERASURE).flatMap(({ expires }) =>
    expires ? [`- ${expires.what}: ${expires.days} hari`] : [],
  )
  return [
    `Datanya sudah dihapus: ${kunci} kunci dihancurkan.`,
    NAME_SEARCH[nameSearch],
    ...(elsewhere.erased > 0 ? [`Datanya di kabupaten lain ikut dihapus: ${elsewhere.erased} catatan.`] : []),
    ...formatErasedFiles(files),
    'Yang tetap tersimpan:',
    '- desanya, keputusan, pembayaran, dan catatan kerja petugas, tanpa nama',
    '- data dan riwayat orang lain, juga bila menyebutnya, misalnya sebagai nama ibu',
    // always said, so that it does not tell whether somebody has reported the person
    `- pesan warga yang belum ditangani atau tentang bahaya, bila ada, sampai ${KEPT_DAYS} hari sesudah ditangani`,
    '- namanya dalam aduan yang belum selesai diperiksa, bila ada, sampai malam sesudah aduan itu selesai',
    '- salinan yang sudah dicetak, diunduh, atau dikirim ke pihak lain',
    ...(elsewhere.served > 0
      ? ['- datanya di kabupaten lain, karena di sana ia masih terdaftar atau kasusnya masih berjalan']
      : []),
    ...(isWaiting
      ? ['- aduan tentang kasusnya yang masih berjalan, sampai malam sesudah aduan itu selesai']
      : []),
    'Yang tidak terikat pada orang terhapus sendiri, terhitung sejak terakhir dipakai:',
    ...expiring,
    'Cadangan yang lebih lama masih memuat datanya: hapus menurut jadwalnya.',
  ]
}
