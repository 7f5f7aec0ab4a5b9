/** Links that call or write to a number, as it is dialled in Indonesia: 0812 3456 7890. */
export const DIAL = {
  telepon: (nomor: string) => `tel:${nomor}`,
  whatsapp: (nomor: string) => `https://wa.me/${nomor.replace(/^0/, '62')}`,
  sms: (nomor: string) => `sms:${nomor}`,
} as const
