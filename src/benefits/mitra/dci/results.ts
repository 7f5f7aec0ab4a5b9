import { type TObject, type TProperties, Type } from 'typebox'
import type { Action } from './message.ts'

const Text = Type.String()
const Count = Type.Integer()
const Time = Type.String({ format: 'date-time' })
/** What a partner may not see, and what is not known, is left out. */
const optional = (properties: TProperties): TProperties => Type.Partial(Type.Object(properties)).properties
const typed = (type: string, always: TProperties, maybe: TProperties = {}): TObject =>
  Type.Object({ '@type': Type.Literal(type), ...always, ...optional(maybe) })

const Identifiers = Type.Array(
  typed('Identifier', { identifier_type: Type.Enum(['SETARA', 'NIK', 'KK']), identifier_value: Text }),
)
const Addresses = Type.Array(
  typed('Address', {}, { address_line_1: Text, region_code: Text, country_code: Text }),
)
const Person = typed(
  'SRPerson',
  { identifier: Identifiers },
  {
    name: typed('Name', { surname: Text, given_name: Text }),
    sex: Type.Enum(['male', 'female']),
    birth_date: Type.String({ description: 'YYYY-MM-DD, or YYYY when only the year is known' }),
    address: Addresses,
    phone_number: Type.Array(Text),
  },
)
const REGISTERED = {
  registration_date: Time,
  additional_attributes: Type.Array(Type.Object({ key: Type.Literal('program'), value: Text })),
}
const Member = typed(
  'Member',
  { member_identifier: Identifiers, demographic_info: Person },
  {
    is_disabled: Type.Boolean(),
    marital_status: Type.Enum(['single', 'married', 'divorced', 'widowed']),
    education_level: Text,
    occupation: Text,
    ...REGISTERED,
  },
)
const Group = typed(
  'Group',
  { group_identifier: Identifiers, group_type: Type.Literal('family'), group_head_info: Member },
  {
    address: Addresses,
    poverty_score: Count,
    poverty_score_max: Count,
    poverty_score_type: Type.Literal('desil'),
    group_size: Count,
    member_list: Type.Array(Member),
    ...REGISTERED,
  },
)

const OUTCOME = {
  timestamp: Time,
  status: Type.Enum(['rcvd', 'pdng', 'succ', 'rjct']),
  ...optional({ status_reason_code: Text, status_reason_message: Text }),
}
const eachRequest = (more: TProperties) =>
  Type.Array(Type.Object({ reference_id: Text, ...OUTCOME, ...optional(more) }))

const RESULTS: Readonly<Record<Action, TProperties>> = {
  search: {
    search_response: eachRequest({
      data: Type.Object({
        version: Text,
        reg_type: Text,
        reg_record_type: Type.Enum(['Member', 'Group']),
        reg_records: Type.Array(Type.Union([Member, Group])),
      }),
      pagination: Type.Object({ page_size: Count, page_number: Count, total_count: Count }),
      locale: Text,
    }),
  },
  'txn-status': {
    txnstatus_response: Type.Object({
      txn_type: Text,
      txn_status: Type.Object({
        transaction_id: Text,
        correlation_id: Text,
        search_response: eachRequest({}),
      }),
    }),
  },
  subscribe: {
    subscribe_response: eachRequest({
      subscriptions: Type.Array(Type.Object({ code: Text, status: Text, timestamp: Time })),
    }),
  },
  unsubscribe: { ...OUTCOME, subscription_status: Type.Array(Type.Object({ code: Text, status: Text })) },
}

const Header = Type.Object({
  version: Text,
  message_id: Text,
  message_ts: Time,
  action: Text,
  status: Type.Enum(['succ', 'rjct']),
  total_count: Count,
  completed_count: Count,
  sender_id: Text,
  receiver_id: Text,
  is_msg_encrypted: Type.Boolean(),
})

/** The signed answer to a message, whether it is given at once or sent later. */
export function resultOf(action: Action): TObject {
  const message = Type.Object({ transaction_id: Text, correlation_id: Text, ...RESULTS[action] })
  return Type.Object({ signature: Text, header: Header, message })
}
