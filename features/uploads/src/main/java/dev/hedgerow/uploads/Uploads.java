package dev.hedgerow.uploads;

import dev.hedgerow.core.Core;
import dev.hedgerow.core.Feature;
import dev.hedgerow.core.route.Route;
import dev.hedgerow.reviews.ReviewResource;
import java.nio.file.Path;
import java.util.List;

/** Imports of uploaded files. They have no rows of their own. */
public final class Uploads implements Feature {
    private final List<Route> routes;

    /**
     * @param directory for the files of imports; empty when the server starts
     */
    public Uploads(Core core, ReviewResource reviews, Path directory) {
        routes = new ImportResource(core, reviews, directory).routes();
    }

    @Override
    public List<Route> routes() {
        return routes;
    }
}
