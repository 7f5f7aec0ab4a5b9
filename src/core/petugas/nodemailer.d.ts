/** The part of the package nodemailer that we use; it ships without types. */
declare module 'nodemailer' {
  export interface Message {
    from: string
    to: string
    subject: string
    text: string
    messageId: string
  }

  export interface Transport {
    verify(): Promise<true>
    sendMail(message: Message): Promise<unknown>
  }

  /** `url`: the server, with the options of the transport as its query. */
  export function createTransport(url: string): Transport
}
