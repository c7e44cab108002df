package io.quorate.search.query;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.core.redis.CommandException;
import io.quorate.search.MemoryCorpus;
import java.util.List;
import java.util.Random;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;

class RandomQueryTest {

    private static final List<String> QUERY_PARTS = List.of(
            ("fox#the#jumping#é#\\#\\-#1#-2.5e3#1e999#inf#*#fo*#*o*#%#%%%fox%%%#%fix%#w'*?'#'#\"#\"quick fox\"#\"\"#(#)#|#|#-#~#:#;#{#}#[#]#=>"
                            + "#$x#$n#$bad#@title:#@body|code:#@n#>=#!=#@n:[#@n:[(1 inf]#@n:[(inf -$n]#@tags:{#@tags:{red|*e*}#ismissing(@tags)"
                            + "#@place:[180 -90 inf km]#@place:[0 0 1e-300 m]#@v:[VECTOR_RANGE $n $x]#=>{$yield_distance_as: d}#=>{$weight: 1e9}"
                            + "#=>{$weight: 0}#=>{$weight: 1e-60}#=>{$slop: 1; $inorder: true}#=>[KNN $n @v $x]#=>[KNN 1e30 @v $x AS d EF_RUNTIME 1]#(fox dog)#(fox|-dog)")
                    .split("#", -1));

    private static final List<String> OPTIONS = List.of(
            ("LIMIT 0 0#LIMIT 3 1#LIMIT#-1#9999999999#SORTBY n#SORTBY d DESC#SORTBY v#SORTBY title#SORTBY place#WITHSORTKEYS#WITHSCORES#WITHSCORES"
                            + "#RETURN 3 d AS $#RETURN 2 n AS#RETURN 0#SLOP 0#SLOP 2147483647#INORDER#VERBATIM#NOSTOPWORDS#INKEYS 0#INKEYS 1 a#INFIELDS 1 n"
                            + "#FILTER n ( 1#FILTER n (inf inf#GEOFILTER place 0 0 inf m#HIGHLIGHT#SUMMARIZE LEN 1#SCORER DISMAX#SCORER TFIDF#SCORER BM25"
                            + "#LANGUAGE greek#DIALECT 1#DIALECT 4#TIMEOUT 1e18")
                    .split("#", -1));

    @Test
    void anyQueryGetsAReplyOrAnError() {
        Random random = new Random(Long.getLong("quorate.seed", 0));
        MemoryCorpus corpus = SearchCommandTest.books();
        int replies = 0;
        int errors = 0;
        for (int round = 0; round < 10_000; round++) {
            String query = pick(random, QUERY_PARTS, 1 + random.nextInt(6), random.nextInt(4) == 0 ? "" : " ");
            String options = "DIALECT 2 PARAMS 6 x AB n 2 bad nan " + pick(random, OPTIONS, 1 + random.nextInt(3), " ");
            try {
                SearchCommandTest.search(corpus, query, options);
                replies++;
            } catch (CommandException rejected) {
                errors++;
            } catch (RuntimeException | AssertionError bug) {
                throw new AssertionError(query + " " + options, bug);
            }
        }
        assertThat(replies).isGreaterThan(500);
        assertThat(errors).isGreaterThan(500);
    }

    private static String pick(Random random, List<String> parts, int count, String separator) {
        return random.ints(count, 0, parts.size()).mapToObj(parts::get).collect(Collectors.joining(separator));
    }
}
