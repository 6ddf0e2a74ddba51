/// The sequence values that a session drew last, for `currval` and `lastval`.
struct SessionSequences {
  var values: [ObjectID: Int64] = [:]
  var last: ObjectID?
}
