#ifndef LOUPE_CLUA_H
#define LOUPE_CLUA_H

#include <stdbool.h>
#include <stddef.h>
#include <stdint.h>

// Lua 5.1 for scripts of the kv family, behind a door that none of its errors passes.
//
// An error of Lua is a jump, and a jump must not cross a frame of Swift. So Swift calls nothing of
// Lua's own: it calls what stands here, hands values over as bytes, and gets bytes back. A script
// that calls a function of the host comes out of Lua into `ScriptHost.call`, which returns before
// anything is raised.
//
//     Swift ─► script_run ─► protected call ─► Lua ─► host_function ─► ScriptHost.call (Swift)
//                                               │◄──── values or an error ◄───┘
//
// A value is a letter and what belongs to it; numbers are as the processor has them:
//
//     n            nil
//     t, f         true, false
//     d            a number: 8 bytes
//     s            a string: its size (8 bytes), its bytes
//     z            the pointer to nowhere, which stands for JSON's null
//     [            the values of 1 to N and no others: N (8 bytes), each of them
//     {            any other table: how many pairs (8 bytes), the greatest key if all are whole
//                  and positive, else 0 (8 bytes, a double), each key and its value
//     o            what has no other form: its type (1 byte), its reference (4 bytes, else 0)
//     !            a table that is nested deeper than was asked for

/// Bytes that grow.
typedef struct {
  uint8_t *bytes;
  size_t count;
  size_t capacity;
  /// There was no memory for all of them.
  bool isCut;
} ScriptBytes;

/// Makes room for so many more bytes.
bool script_reserve(ScriptBytes *bytes, size_t count);

/// The functions that scripts have from the host.
enum {
  ScriptFunctionCall,
  ScriptFunctionProtectedCall,
  ScriptFunctionErrorReply,
  ScriptFunctionStatusReply,
  ScriptFunctionSHA1,
  ScriptFunctionLog,
  ScriptFunctionSetProtocol,
  ScriptFunctionSetReplication,
  ScriptFunctionCheckAccess,
  ScriptFunctionRegister,
  ScriptFunctionJSONEncode,
  ScriptFunctionJSONDecode,
  ScriptFunctionJSONSparseArray,
  ScriptFunctionJSONEncodeDepth,
  ScriptFunctionJSONDecodeDepth,
  ScriptFunctionJSONPrecision,
  ScriptFunctionJSONKeepBuffer,
  ScriptFunctionJSONEncodeInvalid,
  ScriptFunctionJSONDecodeInvalid,
  ScriptFunctionPack,
  ScriptFunctionUnpack,
  ScriptFunctionUnpackOne,
  ScriptFunctionUnpackLimit,
  ScriptFunctionStructPack,
  ScriptFunctionStructUnpack,
  ScriptFunctionStructSize,
};

/// What a function of the host answers with: `answer` holds the values, or one that is raised.
enum {
  ScriptAnswerValues,
  /// A text, to which the place in the script is added.
  ScriptAnswerFault,
  /// A value as it is.
  ScriptAnswerError,
};

typedef struct {
  void *context;
  /// Does what a function of the host does: its arguments are in `arguments`.
  int32_t (*call)(void *context, int32_t function);
  /// Whether the script may go on, and take so many more bytes of memory.
  bool (*checkLimits)(void *context, size_t sizeBytes);
} ScriptHost;

/// Lua with all that scripts may use.
typedef struct {
  ScriptHost host;
  /// What scripts hand to the host, and what the host hands to them.
  ScriptBytes arguments;
  ScriptBytes answer;
  /// Taken since the host was asked last.
  size_t takenBytes;
  /// How much had been handed over when the host was asked last.
  size_t askedCount;
  /// The host has said no: nothing catches that.
  bool isStopped;
  /// A library is being loaded: it may register functions and do little else.
  bool isLoading;
  /// What `math.random` goes on from.
  uint64_t random;
  /// How often the host was asked since the script began.
  int32_t pollCount;
  /// How many tables and functions were shown as texts since then.
  uint32_t shownCount;
  void *state;
} ScriptMachine;

/// Whether the program was built with Lua.
bool script_is_available(void);

/// - Returns: NULL if there is no memory or no Lua.
ScriptMachine *script_open(ScriptHost host);
void script_close(ScriptMachine *machine);

/// What a text is compiled for.
enum { ScriptKindEvaluated, ScriptKindLibrary };

/// Compiles a text.
/// - Returns: its reference; 0 if it can't be compiled, and `answer` says why.
int32_t script_compile(ScriptMachine *machine, const void *text, size_t count, int32_t kind);

/// Forgets a function that was compiled or registered.
void script_release(ScriptMachine *machine, int32_t reference);

/// How a function gets what is in `arguments`: two tables.
enum {
  /// As the globals KEYS and ARGV.
  ScriptInputGlobals,
  ScriptInputArguments,
  /// There is none: the text of a library is run.
  ScriptInputNone,
};

/// Runs a function; `answer` holds its first result.
/// - Returns: false if it raised an error: then `answer` holds its text, the script, and the line.
bool script_run(ScriptMachine *machine, int32_t reference, int32_t input, uint32_t seed);

#endif
