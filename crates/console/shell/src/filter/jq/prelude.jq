# Definitions that jaq lacks, or that differ from jq's. They follow jaq's own, and hide those of the same name.
# A definition can't call the one that it hides, so that one first gets a name with an underscore.

def type: _type;
def infinite: 1e308 * 10;
def isinfinite: . == infinite or . == -infinite;
def fabs: abs;
def trunc: if . < 0 then ceil else floor end;
def tonumber:
  first(numbers, (strings | try fromjson | numbers), error("\(type) (\(tojson)) cannot be parsed as a number"));
def input: first(inputs, error("No more inputs"));

# Loops that need no stack.
def recurse(f): _recurse(f);
def recurse(f; keep): _recurse(f | select(keep));
def repeat(f): range(infinite) as $round | f;
def while(keep; next): select(keep) | recurse(next; keep);
def until(done; next): _recurse(select(done | not) | next) | select(done);

def add: [.[]] | _sum;
def join($separator):
  [.[] | $separator, if . == null then "" elif . < [] then tostring end] | .[0] = "" | _sum;
def from_entries:
  [{}, (.[] | {(.key // .name // .Key // .Name | tostring): (if has("value") then .value else .Value end)})] | _sum;
def with_entries(f): to_entries | map(f) | from_entries;
def _reverse: reverse;
def reverse: if . == null then [] else _reverse end;
def walk(f): (iterables[] |= walk(f)) | f;
def delpaths($all): del(getpath($all[]));
def leaf_paths: paths(scalars);

def _has($key): has($key);
def has($key):
  if isobject and ($key | isstring) then _has($key)
  elif isarray and ($key | isnumber) then $key >= 0 and $key < length
  elif . == null then false
  else error("Cannot check whether \(type) has a \($key | type) key") end;
def in(container): . as $key | container | has($key);
def IN(candidates): . as $value | any(candidates; . == $value);
def IN(values; candidates): any(values; IN(candidates));
def INDEX(rows; key): [{}, (rows | {(key | tostring): .})] | _sum;
def INDEX(key): INDEX(.[]; key);

def _contains($part): contains($part);
def contains($part):
  if type == ($part | type) then _spend_on_search($part) | _contains($part)
  else error("\(type) and \($part | type) cannot have their containment checked") end;
def inside(whole): . as $part | whole | contains($part);
def _indices($part): indices($part);
def indices($part): if . != null then _spend_on_search($part) | _indices($part) end;
def index($part): indices($part) | first;
def rindex($part): indices($part) | last;
def _ltrimstr($prefix): ltrimstr($prefix);
def ltrimstr($prefix): if isstring and ($prefix | isstring) then _ltrimstr($prefix) end;
def _rtrimstr($suffix): rtrimstr($suffix);
def rtrimstr($suffix): if isstring and ($suffix | isstring) then _rtrimstr($suffix) end;

def _replace($old; $new): . / $old | if length < 2 then .[0] // "" else join($new) end;
def _row($format; quote):
  if isarray | not then error("\(type) cannot be \($format)-formatted, only an array can") end
  | map(if isstring then quote elif . >= [] then error("\(type) is not valid in a \($format) row") end);
def @csv: _row("csv"; "\"\(_replace("\""; "\"\""))\"") | join(",");
def @tsv:
  _row("tsv"; _replace("\\"; "\\\\") | _replace("\t"; "\\t") | _replace("\n"; "\\n") | _replace("\r"; "\\r"))
  | join("\t");
def @sh:
  [if isarray then .[] end | if isstring then "'\(escape_sh)'" elif . == null then "null" end] | join(" ");
