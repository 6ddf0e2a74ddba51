import CPCRE2
import EngineAPI

/// Runs one pattern over one subject, within the limits and the statement's budget.
///
/// PCRE2's own match limit applies to each starting position separately, and PCRE2 has no
/// interrupt. So a callout counts the steps over all positions and polls the budget, and an
/// allocator charges backtracking memory to the budget.
final class PCRESearch {
  /// PCRE2's default. Both step limits grow with the subject, so a linear search never fails.
  private static let matchLimit = 10_000_000
  private static let stepCountMax = 200_000_000
  private static let heapSizeKibibytesMax: UInt32 = 512 << 10

  private let pattern: PCREPattern
  /// Valid UTF-8, so PCRE2 does not check it again for each match.
  private let subject: UnsafeBufferPointer<UInt8>
  private let budget: StatementBudget?
  private var context: OpaquePointer?
  private var lookbehindData: OpaquePointer?
  private var reversedSubject: [UInt8] = []
  private var workspaceCount = 512
  private var remainingSteps = 0
  private var workSincePoll = 0
  private var lastOffset = 0
  /// Why a callout or the allocator ended the match.
  private var abortError: RegularExpressionError?

  init(_ pattern: PCREPattern, _ subject: UnsafeBufferPointer<UInt8>, _ budget: StatementBudget?) {
    (self.pattern, self.subject, self.budget) = (pattern, subject, budget)
  }

  func matches(from start: Int, limit: Int, isSticky: Bool) throws(RegularExpressionError)
    -> [PCREPattern.Match]
  {
    let allocator = makeContexts()
    let data = pcre2_match_data_create_from_pattern_8(pattern.code.pointer, allocator)
    if let groupCount = pattern.lookbehinds.map(\.groupCount).max() {
      lookbehindData = pcre2_match_data_create_8(UInt32(groupCount + 1), allocator)
    }
    defer {
      pcre2_match_data_free_8(data)
      pcre2_match_data_free_8(lookbehindData)
      pcre2_match_context_free_8(context)
      pcre2_general_context_free_8(allocator)
    }
    guard let data else { throw abortError ?? .tooMuchMemory }
    var (code, offset) = (pattern.code, start)
    var found: [PCREPattern.Match] = []
    while found.count < limit, offset <= subject.count {
      while offset < subject.count, UTF8.isContinuation(subject[offset]) { offset += 1 }
      remainingSteps = Self.stepCountMax + 64 * subject.count
      guard try run(code, subject, from: offset, isAnchored: isSticky, data) else { break }
      let match = try readMatch(pcre2_get_ovector_pointer_8(data))
      guard let whole = match[0] else { break }
      found.append(match)
      offset = max(offset + 1, whole.isEmpty ? whole.upperBound + 1 : whole.upperBound)
      if let stop = budget?.poll(taking: 64 + 24 * match.count) { throw .stopped(stop) }
      if found.count == 1024, subject.count - offset > 1 << 16 {
        // To find a caseless first letter, PCRE2 may scan the rest of the subject for each match.
        code = try PCRECode(code.text, code.options | PCRE2_NO_START_OPTIMIZE)
      }
    }
    return found
  }

  /// Runs each reversed lookbehind again where it last matched, to get its groups.
  private func readMatch(_ offsets: UnsafeMutablePointer<Int>) throws(RegularExpressionError)
    -> PCREPattern.Match
  {
    var match = pattern.match(from: offsets)
    for (index, code) in pattern.lookbehinds.enumerated() where code.groupCount > 0 {
      let marker = pattern.code.number(ofGroup: "behind\(index + 1)")
      guard marker > 0, offsets[2 * marker] >= 0,
        try matchesBackward(code, from: offsets[2 * marker]),
        let reversed = pcre2_get_ovector_pointer_8(lookbehindData)
      else { continue }
      for group in match.indices {
        let number = code.number(ofGroup: "g\(group)")
        guard number > 0, reversed[2 * number] >= 0 else { continue }
        match[group] =
          subject.count - reversed[2 * number + 1]..<subject.count - reversed[2 * number]
      }
    }
    return match
  }

  /// Sets ``context``, and returns the general context that holds the allocator.
  private func makeContexts() -> OpaquePointer? {
    let this = Unmanaged.passUnretained(self).toOpaque()
    let allocator = pcre2_general_context_create_8(
      { size, this in
        // Small blocks are contexts and the first stack frames.
        if size > 1 << 16, PCRESearch.at(this)?.poll(allocating: size) != true { return nil }
        return .allocate(byteCount: size, alignment: 16)
      }, { block, _ in block?.deallocate() }, this)
    context = pcre2_match_context_create_8(allocator)
    pcre2_set_match_limit_8(context, UInt32(clamping: Self.matchLimit + 16 * subject.count))
    pcre2_set_heap_limit_8(context, Self.heapSizeKibibytesMax)
    pcre2_set_callout_8(
      context,
      { block, this in
        guard let block, let search = PCRESearch.at(this) else { return PCRE2_ERROR_CALLOUT }
        return search.callout(block)
      }, this)
    return allocator
  }

  private static func at(_ address: UnsafeMutableRawPointer?) -> PCRESearch? {
    address.map { Unmanaged<PCRESearch>.fromOpaque($0).takeUnretainedValue() }
  }

  private func run(
    _ code: PCRECode, _ text: UnsafeBufferPointer<UInt8>, from offset: Int, isAnchored: Bool,
    _ data: OpaquePointer?
  ) throws(RegularExpressionError) -> Bool {
    let options = PCRE2_NO_UTF_CHECK | (isAnchored ? PCRE2_ANCHORED : 0)
    // An empty buffer may have no address, which PCRE2 rejects.
    let start = text.baseAddress ?? ("" as StaticString).utf8Start
    let status =
      pattern.findsLongest
      ? withUnsafeTemporaryAllocation(of: Int32.self, capacity: workspaceCount) {
        pcre2_dfa_match_8(
          code.pointer, start, text.count, offset, options, data, context, $0.baseAddress, $0.count)
      } : pcre2_match_8(code.pointer, start, text.count, offset, options, data, context)
    if let abortError { throw abortError }
    switch status {
    case 0...: return true
    case PCRE2_ERROR_NOMATCH: return false
    case PCRE2_ERROR_DFA_WSSIZE where workspaceCount < 1 << 15:
      workspaceCount *= 8
      return try run(code, text, from: offset, isAnchored: isAnchored, data)
    case PCRE2_ERROR_MATCHLIMIT, PCRE2_ERROR_DEPTHLIMIT: throw .tooManySteps
    case PCRE2_ERROR_HEAPLIMIT, PCRE2_ERROR_NOMEMORY, PCRE2_ERROR_DFA_WSSIZE: throw .tooMuchMemory
    default: throw .invalid(PCRECode.message(for: status))
    }
  }

  /// - Returns: 0 to continue, 1 to backtrack, or an error to end the match.
  private func callout(_ block: UnsafeMutablePointer<pcre2_callout_block_8>) -> Int32 {
    let (number, offset) = (Int(block.pointee.callout_number), block.pointee.current_position)
    remainingSteps -= 1
    // One item, such as `a*`, can cross the whole subject.
    workSincePoll += 16 + abs(offset - lastOffset)
    lastOffset = offset
    if workSincePoll > 1 << 16 {
      workSincePoll = 0
      if remainingSteps < 0 { abortError = .tooManySteps }
      // A nominal size, so that a long search also notices when memory runs out.
      guard poll(allocating: 4096) else { return PCRE2_ERROR_CALLOUT }
    }
    if number == Translation.emptyIterationCallout, block.pointee.capture_last > 0 {
      return block.pointee.offset_vector[2 * Int(block.pointee.capture_last)] == offset ? 1 : 0
    }
    guard number > 0, number <= pattern.lookbehinds.count else { return 0 }
    do throws(RegularExpressionError) {
      return try matchesBackward(pattern.lookbehinds[number - 1], from: offset) ? 0 : 1
    } catch {
      abortError = error
      return PCRE2_ERROR_CALLOUT
    }
  }

  private func poll(allocating sizeBytes: Int) -> Bool {
    if let stop = budget?.poll(taking: sizeBytes) { abortError = .stopped(stop) }
    return abortError == nil
  }

  private func matchesBackward(_ code: PCRECode, from offset: Int) throws(RegularExpressionError)
    -> Bool
  {
    if reversedSubject.isEmpty {
      var end = subject.count
      for start in subject.indices.reversed() where !UTF8.isContinuation(subject[start]) {
        reversedSubject += subject[start..<end]
        end = start
      }
    }
    let reversed = reversedSubject
    return try reversed.withUnsafeBufferPointer { (text) throws(RegularExpressionError) in
      try run(code, text, from: text.count - offset, isAnchored: true, lookbehindData)
    }
  }
}
